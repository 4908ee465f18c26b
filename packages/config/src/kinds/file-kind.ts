import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { file, withPrefix } from "@holdfast/core";
import type { ConfigPath } from "../config-path.ts";
import type { BackendKind } from "./backend-kind.ts";
import { decoded, isBare } from "./checked-url.ts";

/** Options of the file backend. */
export const FILE_FIELDS = {
  /** The folder that stores the locks. A relative path starts at the configuration file. Default: one folder per user. */
  folder: {
    type: "string",
    minLength: 1,
    maxLength: 4_096,
    pattern: "^\\P{Cc}*$",
    patternErrorMessage: "without control characters",
    description:
      "The folder that stores the locks. A relative path starts at the configuration file. Default: one folder per user.",
  },
  prefix: {
    type: "string",
    maxLength: 64,
    pattern: "^\\P{Cc}*$",
    patternErrorMessage: "without control characters",
    description: "Prefix of every lock name. Default: none.",
  },
} as const;

/** Locks between processes on one host: `file:` for the default folder, `file:./path` or `file:///path`. */
export const fileKind: BackendKind = {
  name: "file",
  schemes: ["file"],
  fields: FILE_FIELDS,
  addressesOf: (url, configPath) => {
    if (!isBare(url) && /^file:\/\/(?!\/.)/i.test(url)) {
      throw configPath.error("is not a local path; expected file:, file:./path or file:///path");
    }
    decoded(url, configPath);
    return [];
  },
  resolveUrl: (url, { options: { folder }, baseFolder, configPath }) => {
    if (typeof folder === "string") {
      if (isBare(url)) return folderUrl(folder, baseFolder, configPath);
      throw configPath.error("has both a path and the folder option; remove one");
    }
    if (isBare(url) || /^file:\/\//i.test(url)) return url;
    return folderUrl(decodeURIComponent(url.slice("file:".length)), baseFolder, configPath);
  },
  create: (_exports, { url, options: { prefix }, clock }) => {
    const provider = file(isBare(url) ? { clock } : { folder: fileURLToPath(url), clock });
    return typeof prefix === "string" && prefix !== "" ? withPrefix(provider, prefix) : provider;
  },
};

function folderUrl(folder: string, baseFolder: string, configPath: ConfigPath): string {
  // Only shells expand ~. As a relative path, it would give each project a different folder.
  if (/^~(?:[/\\]|$)/.test(folder)) {
    throw configPath.error("has a path that starts with ~; use the full path of the home folder");
  }
  return pathToFileURL(path.resolve(baseFolder, folder)).href;
}
