#!/usr/bin/env node
// Importing by package name resolves to separate modules in the repository and to the bundle on npm.
import { main } from "@holdfast/cli";
import { leaveStreamsUnchanged } from "./standard-streams.ts";

const args = process.argv.slice(2);
// These commands can wait for a long time while other jobs use the same pipe or terminal.
if (args[0] === "run" || args[0] === "acquire") leaveStreamsUnchanged();
process.exitCode = await main(args);
