import { basename } from "node:path";

/** Scripts that Node runs for tests, by the name of their file. */
const SCRIPTS: Readonly<Record<string, string>> = { "mocha-worker": "test process", bundle: "conun" };
const SOURCES: readonly (readonly [RegExp, string])[] = [
  [/cli\/src\/main\.ts$/, "conun"],
  [/worker-node\/src\/main\.ts$/, "conun-worker"],
];

/**
 * A short name for a process in a report of CPU time. Node and Python are named after what they run, and `conun` gets its
 * first argument, because it is also the storage service, the validator and the local network.
 */
export function programName([executable = "", ...args]: readonly string[]): string {
  const file = basename(executable.split(" ")[0] ?? "");
  const script = args.find((arg) => !arg.startsWith("-"));
  if (script === undefined) return file;
  if (file.startsWith("python")) return args[0] === "-m" ? `python -m ${script}` : "python";
  if (file !== "node") return file;
  if (args.includes("-e") || args.includes("--eval")) return "node --eval";
  const stem = basename(script).replace(/\.[cm]?[jt]s$/, "");
  const name = SOURCES.find(([source]) => source.test(script))?.[1] ?? SCRIPTS[stem] ?? stem;
  const command = args[args.indexOf(script) + 1] ?? "";
  return name === "conun" && /^[a-z]/.test(command) ? `conun ${command}` : name;
}
