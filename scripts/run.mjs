/** The entry point of the root's npm scripts. It needs only Node and npm, and installs the rest. */
const FLOOR_MAJOR = 20;
const FLOOR_MINOR = 19;

const [major = 0, minor = 0] = process.versions.node.split(".").map(Number);
if (major < FLOOR_MAJOR || (major === FLOOR_MAJOR && minor < FLOOR_MINOR)) {
  process.stderr.write(
    `holdfast: Node ${FLOOR_MAJOR}.${FLOOR_MINOR} or newer is needed, this is ${process.versions.node}. ` +
      "See https://nodejs.org/en/download.\n",
  );
  process.exitCode = 1;
} else {
  // Imported after the version check, because an older Node could fail to parse these files.
  const { runCommand } = await import("./commands.mjs");
  process.exitCode = await runCommand(process.argv[2], process.argv.slice(3));
}
