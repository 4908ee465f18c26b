import { Module } from "@nestjs/common";
import { HttpAdapterHost, ModulesContainer } from "@nestjs/core";
import { SharedLocks } from "./shared-locks.ts";
import { Shutdown } from "./shutdown/shutdown.ts";

/** State that all imports of `HoldfastModule` share. NestJS creates a static module once per application. */
export class HoldfastSharedModule {}

Module({
  providers: [
    SharedLocks,
    { provide: Shutdown, inject: [ModulesContainer, HttpAdapterHost], useFactory: createShutdown },
  ],
  exports: [SharedLocks, Shutdown],
})(HoldfastSharedModule);

function createShutdown(modules: ModulesContainer, http: HttpAdapterHost): Shutdown {
  // NestJS calls shutdown hooks in order of distance from the root module, and has no option to run a hook first.
  for (const module of modules.values()) {
    if (module.metatype === HoldfastSharedModule) module.distance = -1;
  }
  return new Shutdown(modules, http);
}
