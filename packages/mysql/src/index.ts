/// <reference types="node" preserve="true" />
import { offerAdapter } from "@holdfast/core/provider";
import { loadDriver } from "./mysql-client.ts";
import { mysql } from "./mysql-provider.ts";

export type { MysqlOptions, MysqlPool } from "./mysql-options.ts";
export { mysql } from "./mysql-provider.ts";

// Lets `connectLocks` find this adapter in a bundle, where it cannot resolve the package.
offerAdapter("@holdfast/mysql", { mysql, loadDriver });
