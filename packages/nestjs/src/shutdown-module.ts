import { Module, type OnApplicationShutdown, type OnModuleInit } from "@nestjs/common";
import { ModulesContainer } from "@nestjs/core";
import { HoldfastSharedModule } from "./shared-module.ts";
import { Shutdown } from "./shutdown/shutdown.ts";

/**
 * Receives `onApplicationShutdown` before every other module. It must export nothing, because NestJS 12.9 shuts a module
 * down after the global modules that inject from it.
 */
export class HoldfastShutdownModule {}

Module({
  imports: [HoldfastSharedModule],
  providers: [
    {
      provide: Symbol("HOLDFAST_SHUTDOWN"),
      inject: [Shutdown, ModulesContainer],
      useFactory: hooks,
    },
  ],
})(HoldfastShutdownModule);

function hooks(
  shutdown: Shutdown,
  modules: ModulesContainer,
): OnModuleInit & OnApplicationShutdown {
  // NestJS calls shutdown hooks in order of distance from the root module, and has no option to run a hook first.
  for (const module of modules.values()) {
    if (module.metatype === HoldfastShutdownModule) module.distance = -1;
  }
  return {
    onModuleInit: () => shutdown.watchServer(),
    onApplicationShutdown: () => shutdown.finish(),
  };
}
