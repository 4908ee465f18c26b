#!/usr/bin/env node
import { leaveStreamsUnchanged } from "./standard-streams.ts";

const args = process.argv.slice(2);
// These commands can wait for a long time while other jobs use the same pipe or terminal.
if (args[0] === "run" || args[0] === "acquire") leaveStreamsUnchanged();
// Imported afterwards, because importing `node:util` accesses `process.stderr`.
// The package name resolves to separate modules in the repository and to the bundle on npm.
const { main } = await import("@holdfast/cli");
process.exitCode = await main(args);
