import { readFileSync } from "node:fs";
import { at } from "../lib/workspace.ts";
import { heading, type Page, table } from "./page.ts";

const INTRODUCTION = `The scripts in the root \`package.json\`, described by the header comments of their sources. \`pnpm\` stands for
\`npx -y pnpm@12\`. [\`conun\`](../reference/cli.md) and [\`conun-worker\`](../reference/worker.md) have their own pages, and \`demo\`
and \`dev\` are commands of \`conun\`.
`;

/** The scripts of package.json, with the comments that their sources begin with. */
export const scriptsPage: Page = {
  file: "docs/contributing/scripts.md",
  make: () => {
    const { scripts } = JSON.parse(readFileSync(at("package.json"), "utf8")) as { scripts: Record<string, string> };
    const names = new Map<string, string[]>();
    for (const [name, command] of Object.entries(scripts)) {
      const source = sourceOf(command);
      if (source !== undefined) names.set(source, [...(names.get(source) ?? []), `\`${name}\``]);
    }
    const rows = [...names].map(([source, called]) => [called.join(", "), headerOf(source)]);
    const told = rows.filter(([, header]) => header !== "");
    return [heading("Repository scripts"), INTRODUCTION, table(["Script", "Description"], told)].join("\n");
  },
};

/** The source that a script runs in the end: what stands before it only prepares that, and test files are arguments. */
const sourceOf = (command: string): string | undefined =>
  command
    .split(" && ")
    .at(-1)
    ?.match(/[\w./-]+(?<!\.test)\.ts\b/g)
    ?.at(-1);

/** The comment at the very top of a source, on one line; "" if there is none. */
function headerOf(source: string): string {
  const [header = ""] = readFileSync(at(source), "utf8").match(/^(?:\/\/.*\n)+/) ?? [];
  return header
    .replaceAll(/^\/\/ ?/gm, "")
    .replaceAll(/\s+/g, " ")
    .trim();
}
