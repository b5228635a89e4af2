import { CON, type LoadedProgram } from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import { expect } from "chai";
import { agreeOnBudget } from "../src/commands/job/budget.ts";
import type { JobOptions } from "../src/commands/job/options.ts";
import type { Context } from "../src/globals.ts";

/** What a command with --yes and --budget prints to standard error before it stores or pays anything. */
async function notesBeforePosting(options: JobOptions): Promise<string[]> {
  const notes: string[] = [];
  const context = { yes: true, dryRun: false, out: { note: (line: string) => notes.push(line) } } as unknown as Context;
  await agreeOnBudget(context, {} as Conun, {} as LoadedProgram, () => [], { budget: CON, ...options }, {});
  return notes;
}

describe("the warning about quorum jobs", () => {
  it("names collusion, the missing fraud proof and the trust model, once, before anything is paid", async () => {
    for (const options of [{ votes: true }, { resolver: "votes" }, { votes: true, key: "once" }] as const) {
      const [warning, ...more] = await notesBeforePosting(options);
      expect(warning).to.match(/^warning: .*colluding majority.* wrong result accepted.*no fraud proof/);
      expect(warning).to.include("docs/concepts/trust-model.md");
      expect(more).to.deep.equal([]);
    }
  });

  it("is not shown for optimistic jobs", async () => {
    expect(await notesBeforePosting({})).to.deep.equal([]);
    expect(await notesBeforePosting({ resolver: "proofs" })).to.deep.equal([]);
  });
});
