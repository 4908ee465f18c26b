import { readFileSync } from "node:fs";
import path from "node:path";
import { publishedPackages } from "../../scripts/workspace.mjs";
import { withoutComments } from "./source-text.ts";

const IMPORT = /(?:\bfrom |\bimport\(|^import )"([^"]+)"/gm;
const NODE_TYPE = /"node:|\bNodeJS\.|\bBuffer\b/;
const REFERENCE = /^\/\/\/ <reference types="node"/m;

/** Returns the entry points that do not compile alone in a project that does not list `node` in `types`. */
export function entryPointsWithoutNodeTypes(): string[] {
  const entryPoints = declarationsByEntryPoint();
  return [...entryPoints].flatMap(([name, file]) => {
    const texts = reachableTexts(file, entryPoints);
    const usesNode = texts.some((text) => NODE_TYPE.test(withoutComments(text)));
    return usesNode && !texts.some((text) => REFERENCE.test(text)) ? [name] : [];
  });
}

function declarationsByEntryPoint(): Map<string, string> {
  const entryPoints = new Map<string, string>();
  for (const { folder, manifest } of publishedPackages()) {
    for (const [subpath, target] of Object.entries(manifest.exports ?? {})) {
      const { types } = target as { readonly types?: string };
      if (types === undefined) continue;
      entryPoints.set(path.posix.join(manifest.name, subpath), path.join(folder, types));
    }
  }
  return entryPoints;
}

function reachableTexts(entryFile: string, entryPoints: ReadonlyMap<string, string>): string[] {
  const texts: string[] = [];
  const files = new Set([entryFile]);
  for (const file of files) {
    const text = readFileSync(file, "utf8");
    texts.push(text);
    for (const [, specifier = ""] of withoutComments(text).matchAll(IMPORT)) {
      const imported = specifier.startsWith(".")
        ? path.join(path.dirname(file), specifier.replace(/\.[jt]s$/, ".d.ts"))
        : entryPoints.get(specifier);
      if (imported !== undefined) files.add(imported);
    }
  }
  return texts;
}
