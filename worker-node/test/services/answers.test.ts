import { rejects } from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { answerInput, answerOutput } from "@conun/sdk";
import type { JobMaterial } from "@conun/sdk/internal";
import { encodeOutputsBundle, leavesOf } from "@conun/sdk/storage";
import { resultTree } from "@conun/vm";
import { expect } from "chai";
import { Answers, type Asked } from "../../src/services/disputes/answers.ts";
import { Bundles } from "../../src/store/bundles.ts";

const SIZE = 3;
const bytesOf = (task: number) => Uint8Array.from({ length: 5_000 * task }, (_, i) => (i + task) % 251);
const pathOf = (task: number) => [new Uint8Array(32).fill(task)];
const resultOf = (task: number) => ({ kind: "halted", code: 0, steps: 9n, output: bytesOf(task).reverse() }) as const;
const range = (from: number, to: number) => Array.from({ length: to - from }, (_, i) => from + i);

function bundleOf(batch: bigint) {
  const firstTask = SIZE * Number(batch);
  return { firstTask, results: range(firstTask, firstTask + SIZE).map(resultOf) };
}

/** Requests about two results, of which none is about the same task as the one before. */
const requests = (kind: string, positions = [2n, 0n, 1n]) =>
  range(0, 4).flatMap((index) =>
    positions.flatMap((position) =>
      [0n, 1n].map((batch) => {
        const id = `0x${kind}${batch}${position}${index}`;
        return { id, jobId: "0x01", batch, slot: 0, turn: 0, kind, position, index } as unknown as Asked;
      }),
    ),
  );

function alone({ kind, batch, position, index }: Asked) {
  const task = SIZE * Number(batch) + Number(position);
  if (kind === "input") return answerInput(bytesOf(task), pathOf(task), index);
  const leaves = leavesOf(bundleOf(batch));
  return answerOutput(resultTree(leaves), leaves, Number(position), resultOf(task).output, index);
}

function desk({ isKept = true, failures = 0 } = {}) {
  const read: string[] = [];
  const tasks = async (from: number, to: number) => {
    if (failures-- > 0) throw new Error("storage is away");
    read.push(`inputs ${range(from, to)}`);
    return range(from, to).map((index) => ({ index, region: bytesOf(index) }));
  };
  const inputs = { tasks, proof: async (task: number) => ({ path: pathOf(task) }) };
  const material = { spec: { batchSize: SIZE, taskCount: 6n }, inputs } as unknown as JobMaterial;
  const results = {
    leaves: async ({ batch }: Asked) => (isKept ? leavesOf(bundleOf(batch)) : undefined),
    async outputs({ batch }: Asked) {
      if (!isKept) return undefined;
      read.push(`outputs ${batch}`);
      return bundleOf(batch);
    },
  };
  const source = { run: async (_: unknown, { index }: { index: number }) => resultOf(index) };
  const answers = new Answers({ results, source, signal: new AbortController().signal } as never);
  async function answerAll(waiting: readonly Asked[]) {
    for (const asked of waiting) {
      expect(await answers.to(asked, material, () => waiting), asked.id).to.deep.equal(alone(asked));
      answers.forget(asked.id);
    }
  }
  return { read, answerAll };
}

describe("answers to data requests", () => {
  it("read each input and each result once, in whatever order they were asked for", async () => {
    const { read, answerAll } = desk();
    await answerAll([...requests("input"), ...requests("output", [2n, 3n, 0n, 1n])]);
    expect(read).to.deep.equal([...range(0, 6).map((task) => `inputs ${task}`), "outputs 0", "outputs 1"]);
  });

  it("compute outputs that are not kept here once, and let go of them when nothing waits", async () => {
    const { read, answerAll } = desk({ isKept: false });
    await answerAll(requests("output"));
    expect(read).to.deep.equal(["inputs 0,1,2", "inputs 3,4,5"]);
    await answerAll(requests("output").slice(0, 1));
    expect(read).to.have.length(3);
  });

  it("are made anew after a failure", async () => {
    const { answerAll } = desk({ failures: 1 });
    await rejects(answerAll(requests("input")), /storage is away/);
    await answerAll(requests("input"));
  });

  it("and games have the leaves of a bundle from one hashing, for as long as it is there", async () => {
    const folder = mkdtempSync(join(tmpdir(), "conun-bundles-"));
    try {
      const bundles = new Bundles(folder);
      expect(await bundles.leaves("one")).to.equal(undefined);
      await bundles.put("one", encodeOutputsBundle(bundleOf(1n)));
      const leaves = await bundles.leaves("one");
      expect(leaves).to.deep.equal(leavesOf(bundleOf(1n)));
      expect(await bundles.leaves("one")).to.equal(leaves);
      await bundles.remove("one");
      expect(await bundles.leaves("one")).to.equal(undefined);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
