/**
 * The program of the worker thread that `blockedMsMax` starts. In a bundle, make this module a second entry point and
 * pass the output as `workerFile`. Importing it anywhere else has no effect.
 *
 * @module
 */
import { serve } from "./thread/serve.ts";

const { workerData } = process.getBuiltinModule("node:worker_threads");
if (workerData?.holdfastProtocol !== undefined) void serve(workerData);
