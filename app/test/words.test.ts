import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";

const folder = join(import.meta.dirname, "../src/text");
/** All that readers see, each text with its file. */
const said = globSync("**/*.ts", { cwd: folder }).flatMap((file) =>
  [...readFileSync(join(folder, file), "utf8").matchAll(/"[^"\n]*"|`[^`\n]*`/g)].map(([text]) => ({ file, text })),
);

/** What a thing is called, and what it is not. */
const NAMES = {
  "task or batch": /\bpieces?\b/i,
  stake: /\b(vouch|deposit)/i,
  input: /\b(its|the) questions?\b|^"Question/,
  result: /\b(the|this|wrong) answer (is|was)\b/i,
  일감: /과제|태스크/,
  보증금: /스테이[크킹]|예치금|담보/,
};

describe("the words of the web app", () => {
  for (const [name, others] of Object.entries(NAMES)) {
    it(`have no other name for ${name}`, () => {
      // The coins that an objection takes are no stake: they are its deposit.
      const texts = said.filter(({ file }) => name !== "stake" || file !== "objection.ts");
      expect(texts).to.have.length.above(1_000);
      expect(texts.filter(({ text }) => others.test(text))).to.deep.equal([]);
    });
  }
});
