import { statSync } from "node:fs";

/**
 * If the last file that a process examined was a socket, the module loader stops resolving symbolic links:
 * https://github.com/nodejs/node/issues/51142. Deleting a server's folder can have this effect. The next test file in
 * the process would then load a second copy of a package, without its dependencies. Examining a folder resets the state.
 */
statSync(".");
