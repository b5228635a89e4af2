import { CON, type Estimate, type LoadedProgram, NOBODY } from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import { encodeExtension } from "@conun/sdk/protocol";
import { expect } from "chai";
import type { JobOptions } from "../src/commands/job/options.ts";
import { agreeOnBudget } from "../src/commands/job/plan/budget.ts";
import { StepNotes } from "../src/commands/pipeline/notes.ts";
import type { Context } from "../src/globals.ts";
import type { Output } from "../src/output/output.ts";

/** What a command with --yes and --budget prints to standard error before it stores or pays anything. */
async function notesBeforePosting(options: JobOptions): Promise<string[]> {
  const notes: string[] = [];
  const context = { yes: true, dryRun: false, out: { note: (line: string) => notes.push(line) } } as unknown as Context;
  const program = { traits: { isDeterministic: true } } as LoadedProgram;
  await agreeOnBudget(context, {} as Conun, program, () => [], { budget: CON, ...options }, {});
  return notes;
}

/** The warnings that a pipeline prints when it has planned its second step, before it pays for that step. */
function warningsOfStep(resolver: string, askedForQuorum: boolean): string[] {
  const notes: string[] = [];
  const out = { note: (line: string) => notes.push(line) } as unknown as Output;
  const spec = { resolver, challengeWindow: 60, extension: encodeExtension({}), taskCount: 1n, batchSize: 1 };
  new StepNotes(out, [], [false, askedForQuorum]).hooks.onPlanned?.(1, { spec } as unknown as Estimate);
  return notes.filter((line) => line.startsWith("warning: "));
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

  it("is shown for a pipeline step that falls back to a quorum, and not repeated for one that asks for it", () => {
    const [warning, ...more] = warningsOfStep(NOBODY, false);
    expect(warning).to.match(/^warning: step 2: .*colluding majority/);
    expect(more).to.deep.equal([]);
    expect(warningsOfStep(NOBODY, true)).to.deep.equal([]);
    expect(warningsOfStep(`0x${"ab".repeat(20)}`, false)).to.deep.equal([]);
  });

  it("is not shown for optimistic jobs", async () => {
    expect(await notesBeforePosting({})).to.deep.equal([]);
    expect(await notesBeforePosting({ resolver: "proofs" })).to.deep.equal([]);
  });
});
