import { globSync, readFileSync } from "node:fs";
import { posix, sep } from "node:path";
import { at } from "../lib/workspace.ts";
import { importsOf } from "./packages.ts";

const REQUESTER = "sdk/src/requester";

/** The requester's folders and top-level files. Each imports only from those before it, types included. */
const LAYERS: readonly string[] = [
  "cell.ts",
  "local",
  "track",
  "verify",
  "options.ts",
  "request",
  "settle",
  "types",
  "plan",
  "children",
  "pools",
  "logs",
  "submit",
  "segments",
  "posting",
  "results",
  "loop",
  "on-demand.ts",
  "job.ts",
  "reposting-job.ts",
  "relayed.ts",
  "run",
  "pipeline",
  "conun.ts",
  "streams",
];

const rankOf = (path: string): number => LAYERS.indexOf(path.split("/")[0] ?? "");

/** The imports of one file that go against the order. @param file Its path within the requester. */
export function upwardImports(file: string, source: string): string[] {
  if (rankOf(file) < 0) return [`${REQUESTER}/${file}: has no layer in scripts/lint/layers.ts`];
  return importsOf(source)
    .filter((specifier) => specifier.startsWith("."))
    .map((specifier) => posix.join(posix.dirname(file), specifier))
    .filter((target) => rankOf(target) > rankOf(file))
    .map((target) => `${REQUESTER}/${file}: imports ${target} from a higher layer`);
}

export function layerProblems(): string[] {
  const files = globSync("**/*.ts", { cwd: at(REQUESTER) }).map((file) => file.replaceAll(sep, "/"));
  return files.sort().flatMap((file) => upwardImports(file, readFileSync(at(REQUESTER, file), "utf8")));
}
