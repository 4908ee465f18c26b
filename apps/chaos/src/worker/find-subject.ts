import path from "node:path";
import { pathToFileURL } from "node:url";
import type { Subject } from "../subject.ts";
import { subjects } from "../subjects.ts";

/** Returns true for a module path, and false for a subject id. */
export function isSubjectFile(idOrPath: string): boolean {
  return idOrPath.startsWith(".") || path.isAbsolute(idOrPath);
}

/** Returns the built-in subject with the given id, or the `subject` export of the given module. */
export async function findSubject(idOrPath: string): Promise<Subject | undefined> {
  if (!isSubjectFile(idOrPath)) return subjects.find(({ id }) => id === idOrPath);
  const module: { readonly subject?: Subject } = await import(pathToFileURL(idOrPath).href);
  return module.subject;
}
