/** How to find and install one program. */
export interface ProgramKind {
  /** Lowercase letters only: it appears in folder names and in "NO REDIS SERVER". */
  readonly name: string;
  /** The executable, which is looked up on PATH. */
  readonly binary: string;
  /** Folders to search after PATH, best first. */
  readonly folders?: () => readonly string[];
  /** Returns false for a different program with the same name. Default: accept any. */
  readonly accepts?: (path: string) => boolean;
  /** Debian packages that provide the program. Installing them requires root. */
  readonly debianPackages?: readonly string[];
  /** conda-forge packages that provide the program. Installing them requires micromamba. */
  readonly condaPackages?: readonly string[];
}
