/** The entry point of the root's npm scripts. It needs only Node and npm, and installs the rest. */
const NODE_MAJOR_MIN = 26;

if (Number.parseInt(process.versions.node, 10) < NODE_MAJOR_MIN) {
  process.stderr.write(
    `holdfast: Node ${NODE_MAJOR_MIN} or newer is needed, this is ${process.versions.node}. ` +
      "See https://nodejs.org/en/download.\n",
  );
  process.exitCode = 1;
} else {
  // Imported after the version check, because an older Node could fail to parse these files.
  const { runCommand } = await import("./commands.mjs");
  process.exitCode = await runCommand(process.argv[2], process.argv.slice(3));
}
