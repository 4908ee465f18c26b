import type { LockManager } from "@holdfast/core";
import {
  type BeforeApplicationShutdown,
  type DynamicModule,
  Inject,
  type OnModuleInit,
} from "@nestjs/common";
import { ModulesContainer } from "@nestjs/core";
import type { HoldfastModuleAsyncOptions, HoldfastModuleOptions } from "./module-options.ts";
import { SharedLocks } from "./shared-locks.ts";
import { HoldfastSharedModule } from "./shared-module.ts";
import { Shutdown } from "./shutdown/shutdown.ts";
import { HoldfastShutdownModule } from "./shutdown-module.ts";
import { checkLockedMethods } from "./startup-check.ts";

/** The injection token of the application's `LockManager`. */
export const HOLDFAST_LOCKS = "HOLDFAST_LOCKS";

const OPTIONS = Symbol("HOLDFAST_OPTIONS");
const HOOKS = Symbol("HOLDFAST_HOOKS");
const CLOSE = Symbol("HOLDFAST_CLOSE");

/** A global module that provides a `LockManager` and closes it on shutdown. Import it once, in the root module. */
// biome-ignore lint/complexity/noStaticOnlyClass: NestJS identifies a module by its class.
export class HoldfastModule {
  /**
   * Configures the module with fixed options.
   *
   * @example
   * ```ts
   * HoldfastModule.forRoot({ config: "redis://localhost:6379" });
   * ```
   * @throws {LockError | TypeError | RangeError} At application startup, if the configuration or an option is invalid,
   * or if the backend does not support the options of a `@Locked` or `@RunOnce` method.
   */
  static forRoot(options: HoldfastModuleOptions = {}): DynamicModule {
    return HoldfastModule.forRootAsync({ useFactory: () => options });
  }

  /**
   * Configures the module with options that depend on other providers.
   *
   * @example
   * ```ts
   * HoldfastModule.forRootAsync({
   *   inject: [ConfigService],
   *   useFactory: (settings: ConfigService) => ({ config: settings.getOrThrow("REDIS_URL") }),
   * });
   * ```
   * @throws {TypeError} If `useFactory` is missing. Its result is validated as in `forRoot`.
   */
  static forRootAsync({
    imports = [],
    inject = [],
    useFactory,
  }: HoldfastModuleAsyncOptions): DynamicModule {
    if (typeof useFactory !== "function")
      throw new TypeError("forRootAsync needs a useFactory function that returns the options");
    return {
      module: HoldfastModule,
      global: true,
      imports: [...imports, HoldfastSharedModule, HoldfastShutdownModule],
      providers: [
        { provide: OPTIONS, inject, useFactory },
        { provide: HOLDFAST_LOCKS, inject: [SharedLocks, OPTIONS], useFactory: openLocks },
        {
          provide: CLOSE,
          inject: [Shutdown, HOLDFAST_LOCKS, OPTIONS],
          useFactory: closeOnShutdown,
        },
        { provide: HOOKS, inject: [Shutdown, ModulesContainer], useFactory: lifecycleHooks },
      ],
      exports: [HOLDFAST_LOCKS],
    };
  }
}

/**
 * Injects the application's `LockManager` into a constructor parameter or a property.
 *
 * @example
 * ```ts
 * constructor(@InjectLocks() private readonly locks: LockManager) {}
 * ```
 * @throws At application startup, if `HoldfastModule` is not imported.
 */
export function InjectLocks(): PropertyDecorator & ParameterDecorator {
  return Inject(HOLDFAST_LOCKS);
}

function openLocks(shared: SharedLocks, options: HoldfastModuleOptions): Promise<LockManager> {
  return shared.open(options);
}

/** A global module starts before other modules, and receives `beforeApplicationShutdown` after them. */
function lifecycleHooks(
  shutdown: Shutdown,
  modules: ModulesContainer,
): OnModuleInit & BeforeApplicationShutdown {
  return {
    onModuleInit: () => checkLockedMethods(modules, shutdown.allLocks),
    beforeApplicationShutdown: () => shutdown.begin(),
  };
}

/** Receives the locks by their token, so that it also closes an instance from `overrideProvider`. */
function closeOnShutdown(
  shutdown: Shutdown,
  locks: LockManager,
  options: HoldfastModuleOptions,
): void {
  shutdown.add(locks, options);
}
