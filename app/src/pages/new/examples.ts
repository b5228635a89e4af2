import type { Draft } from "../../core/new-draft.ts";
import { FLOWER } from "../../core/new-flower.ts";
import { newWords as t } from "../../text/new.ts";

const SAVINGS = `// Each task reads one row: name, savings, spending in a year.
const [name, savings, spending] = require("fs").readFileSync(0, "utf8").split(",");
const futures = 500, years = 30;
let lasted = 0;
for (let future = 0; future < futures; future++) {
  let left = Number(savings);
  for (let year = 0; year < years && left > 0; year++) {
    const luck = Math.random() + Math.random() + Math.random() - 1.5; // most years are ordinary
    left = (left - spending) * (1.05 + 0.3 * luck);
  }
  if (left > 0) lasted++;
}
const share = Math.round((100 * lasted) / futures);
console.log("█".repeat(share / 5) + "░".repeat(20 - share / 5), share + " %", name);`;

const PEOPLE = ["Mina", "Jun", "Sora", "Leo", "Ada", "Theo", "Hana", "Max", "Ines", "Woojin", "Ella", "Noah"];
const rows = PEOPLE.map(
  (name, at) => `${name},${300_000 + ((at * 7) % 12) * 50_000},${24_000 + ((at * 5) % 12) * 1_500}`,
);

export type Example = "picture" | "table" | "script";
export const EXAMPLES: readonly Example[] = ["script", "table", "picture"];

/** What a click on an example puts on the desk. */
export async function exampleOf(example: Example): Promise<Draft> {
  const draft = await draftOf(example);
  return { ...draft, preset: { title: draft.title, settings: draft.settings } };
}

async function draftOf(example: Example): Promise<Draft> {
  const rest = { title: t[example], data: [], settings: {}, columns: undefined };
  if (example === "script") {
    return {
      ...rest,
      program: FLOWER,
      inputs: { from: "numbers", first: 1, last: 24 },
    };
  }
  if (example === "table") {
    const text = ["name,savings,spending", ...rows].join("\n");
    return { ...rest, program: { name: "savings.js", content: SAVINGS }, inputs: { from: "table", text } };
  }
  const { default: address } = await import("../../../../examples/landscape/landscape.wasm?url&no-inline");
  const content = await (await fetch(address)).blob();
  const inputs = { from: "numbers", first: 1, last: 24 } as const;
  // The sky is painted sooner than the land.
  const settings = { steps: "800000000" };
  return { ...rest, settings, program: { name: "landscape.wasm", content }, inputs, columns: 6 };
}
