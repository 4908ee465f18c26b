import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import {
  adapters,
  publishedPackages,
  readJson,
  relativePath,
} from "../../../scripts/workspace.mjs";

const ALWAYS_INCLUDED = ["core", "config"];

/**
 * Selects the separate packages for a project, and the drivers that the project lacks. The packages that it already
 * depends on are included, because all of them must come from one build.
 *
 * @param {string} project
 * @param {readonly string[]} names Package names without the scope.
 */
export function vendorPlan(project, names) {
  const all = publishedPackages();
  const valid = all.map(({ id }) => id);
  const unknown = names.find((name) => !valid.includes(name));
  if (unknown !== undefined) {
    throw new Error(`unknown package ${JSON.stringify(unknown)}; expected ${valid.join(", ")}`);
  }
  const present = dependenciesOf(project);
  const wanted = [...ALWAYS_INCLUDED, ...names];
  const selected = new Set(
    all.filter(({ id, manifest }) => wanted.includes(id) || present.includes(manifest.name)),
  );
  // The loop also visits the peers that it adds.
  for (const { manifest } of selected) {
    const peers = all.filter((it) => it.manifest.name in (manifest.peerDependencies ?? {}));
    for (const peer of peers) selected.add(peer);
  }
  const packages = all.filter((it) => selected.has(it));
  const drivers = adapters()
    .filter((adapter) => packages.some(({ id }) => id === adapter.id))
    .filter((adapter) => !adapter.drivers.some((name) => present.includes(name)))
    .flatMap(defaultDriver);
  return { packages, drivers };
}

/**
 * The two lines that install tarballs and drivers into a project. They run npm in the project's folder, because
 * `--prefix` would ignore the root of an npm workspace. Windows PowerShell 5.1 has no `&&`, but if `cd` fails, npm
 * finds no tarball and installs nothing.
 *
 * @param {{ project: string, tarballs: string[], drivers: string[] }} installation With absolute paths.
 * @param {string} cwd Where the user will run the command.
 */
export function installCommand({ project, tarballs, drivers }, cwd) {
  const files = tarballs.map((file) => explicitPath(project, file));
  const install = ["npm", "install", ...files, ...drivers].map(quoted).join(" ");
  return `cd ${quoted(explicitPath(cwd, project))}\n${install}`;
}

/**
 * A relative path that starts with a dot, so that npm cannot take it for a package, nor `cd` search `CDPATH` for it.
 *
 * @param {string} from
 * @param {string} to
 */
function explicitPath(from, to) {
  const file = relativePath(from, to);
  return file.startsWith("../") || path.isAbsolute(file) ? file : `./${file}`;
}

/** @param {string} project */
function dependenciesOf(project) {
  const file = path.join(project, "package.json");
  if (!existsSync(file)) return [];
  try {
    // Unlike JSON.parse, npm accepts a byte order mark, which `trim` removes.
    const manifest = JSON.parse(readFileSync(file, "utf8").trim());
    const { dependencies, devDependencies, optionalDependencies } = manifest;
    return Object.keys({ ...dependencies, ...devDependencies, ...optionalDependencies });
  } catch (cause) {
    throw new Error(`cannot read ${file}; check that it is a readable JSON object`, { cause });
  }
}

/**
 * An adapter's first driver, in the tested major version, because the latest can be outside the adapter's range.
 *
 * @param {ReturnType<typeof adapters>[number]} adapter
 */
function defaultDriver({ folder, manifest, drivers: [name] }) {
  if (name === undefined) return [];
  const { version } = readJson(path.join(folder, "node_modules", name, "package.json"));
  const isPinned = manifest.peerDependencies?.[name]?.split(" || ").includes(version);
  return [`${name}@${isPinned ? version : version.split(".")[0]}`];
}

/** @param {string} argument */
function quoted(argument) {
  if (/^[\w@./:-]+$/.test(argument)) return argument;
  return process.platform === "win32" ? `"${argument}"` : `'${argument.replaceAll("'", "'\\''")}'`;
}
