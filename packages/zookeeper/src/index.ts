/// <reference types="node" preserve="true" />
import { offerAdapter } from "@holdfast/core/provider";
import { loadDriver } from "./driver/client.ts";
import { zookeeper } from "./zookeeper-provider.ts";

export type { ZookeeperAuth, ZookeeperOptions } from "./zookeeper-options.ts";
export { type ZookeeperProvider, zookeeper } from "./zookeeper-provider.ts";

// Lets `connectLocks` find this adapter inside a bundle.
offerAdapter("@holdfast/zookeeper", { zookeeper, loadDriver });
