import { execFileSync } from "node:child_process";
import { join } from "node:path";

export interface PythonParameter {
  readonly name: string;
  readonly kind: "POSITIONAL_ONLY" | "POSITIONAL_OR_KEYWORD" | "VAR_POSITIONAL" | "KEYWORD_ONLY" | "VAR_KEYWORD";
  /** The `repr` of its default value. */
  readonly default?: string;
}

interface PythonName {
  readonly kind: "class" | "function" | "coroutine" | "attribute";
  readonly bases?: Readonly<Record<string, true>>;
  readonly parameters?: readonly PythonParameter[];
}

/** By qualified name, such as `conun.Results.cancel`. */
export type PythonOffer = Readonly<Record<string, PythonName>>;

/** The public API of a checkout's Python package. `python` must be 3.15 or later, and have its dependencies. */
export function pythonOf(root: string, python = "python3"): PythonOffer {
  const env = { ...process.env, PYTHONPATH: join(root, "python", "src") };
  // -B writes no bytecode into the checkout; -P keeps this folder off the import path.
  return JSON.parse(
    execFileSync(python, ["-B", "-P", join(import.meta.dirname, "python_api.py")], { env, encoding: "utf8" }),
  );
}
