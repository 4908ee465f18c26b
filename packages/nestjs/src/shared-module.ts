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
  return new Shutdown(modules, http);
}
