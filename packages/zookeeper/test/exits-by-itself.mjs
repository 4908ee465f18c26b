import { createLocks } from "@holdfast/core";
import { zookeeper } from "@holdfast/zookeeper";

// Never closes `locks`: the process must stay alive while it waits, and exit afterwards.
const locks = createLocks({ provider: zookeeper({ hosts: process.argv[2] }) });
await locks.using("exit", () => process.stdout.write("granted"));
