import { symlinkSync } from "node:fs";
import { expect } from "chai";
import { at } from "../../../scripts/lib/workspace.ts";
import { blocksOf } from "../../lib/documents.ts";
import { PRIME_COUNTS } from "../kinds.ts";
import { given, outcomeOf, type Subject } from "../lib/subject.ts";

function replaced(code: string, old: string, text: string): string {
  expect(code, "the README's example").to.include(old);
  return code.replace(old, text);
}

/** The README's own text, with the user's wallet and the scenario's options put in. */
export const readme: Subject = {
  name: "the README's TypeScript",
  hasProofs: true,
  run(user, { budget = "5", ...others }) {
    const { code } = blocksOf("README.md").find(({ info }) => info === "ts run");
    const options = [`budget: con("${budget}")`, ...given(others).map(([name, value]) => `${name}: ${value}`)];
    const signed = replaced(code, 'network: "local"', `network: "local", signer: new Wallet("${user.key.privateKey}")`);
    const script = `import { Wallet } from "ethers";\n${replaced(signed, 'budget: con("5")', options.join(", "))}`;
    for (const folder of ["node_modules", "examples"]) symlinkSync(at(folder), user.path(folder));
    return outcomeOf(user.node(user.write("mine.mts", script)), (out) => {
      const lines = out.match(/^\d+ .*/gm) ?? [];
      return { outputs: lines.sort() };
    });
  },
  expected: () => PRIME_COUNTS.map((count, task) => `${task} ${count}`),
};
