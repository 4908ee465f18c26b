/** The `pnpm:devPreinstall` script, which covers a `pnpm install` that the user runs directly. */
import { beginInstallation } from "./installation-state.mjs";

beginInstallation();
