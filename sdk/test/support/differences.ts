import { DIFFERENCES, type DifferenceKind, differenceText } from "@conun/vm/internal";
import { expect } from "chai";

type Run = (source: string) => Promise<{ code: number; stdout: string; stderr: string }>;

/** Expects that the sandbox ends each of these scripts for this difference, and says so. */
export async function expectFailures(run: Run, kind: DifferenceKind, sources: readonly string[]) {
  for (const source of sources) {
    const { code, stderr } = await run(source);
    expect(code, `${source}\n${stderr}`).to.equal(DIFFERENCES[kind].code);
    expect(stderr).to.contain(differenceText(kind));
  }
}

/** Expects that each script succeeds, and prints the text that belongs to it. */
export async function expectOutputs(run: Run, outputs: Record<string, string>) {
  for (const [source, printed] of Object.entries(outputs)) {
    const { code, stdout, stderr } = await run(source);
    expect([code, stdout.trim()], `${source}\n${stderr}`).to.deep.equal([0, printed]);
  }
}

/** Expects that the value which each script prints follows from the task's seed. */
export async function expectSeeded(run: (source: string, task: number) => ReturnType<Run>, sources: readonly string[]) {
  for (const source of sources) {
    const [first, again, other] = [await run(source, 0), await run(source, 0), await run(source, 1)];
    expect(first.stdout, `${source}\n${first.stderr}`).to.equal(again.stdout).and.not.equal(other.stdout);
  }
}
