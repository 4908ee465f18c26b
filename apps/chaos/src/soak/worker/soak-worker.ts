import { openLocks } from "./open-locks.ts";
import { serveCommands } from "./serve-commands.ts";

serveCommands(openLocks);
