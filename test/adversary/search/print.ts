import { inspect } from "node:util";
import type { Find } from "./search.ts";

const literal = (value: unknown): string =>
  inspect(value, { depth: null, breakLength: Number.POSITIVE_INFINITY, compact: 9 }).replaceAll("'", '"');

/** A find as a test for `adversary.test.ts`, which fails until it is mended. */
export function asTest({ sequence: { moves, ...setting }, gain, loss, loser }: Find): string {
  const lost = loss > 0 ? `, the ${loser} loses ${loss}` : "";
  return [
    `// The coalition gains ${gain} CON${lost}.`,
    `it("brings nothing", async () => {`,
    "  await bringsNothing({",
    `    ${literal(setting).slice(2, -2)},`,
    "    moves: [",
    ...moves.map((move) => `      ${literal(move)},`),
    "    ],",
    "  });",
    "});",
  ].join("\n");
}
