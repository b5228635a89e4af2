import { expect } from "chai";
import { Wallet, ZeroHash } from "ethers";
import * as fc from "fast-check";
import { CHANNEL_LIMITS, encodeSeal, sealedTasksIn } from "../src/mailbox/channel-protocol.ts";
import { nextSeal, SEAL_MS } from "../src/requester/streams/schedule.ts";
import { streamSalt } from "../src/requester/track/stream-link.ts";

const finishedTask = (index: number, holder: number, age: number) => ({
  index,
  age,
  direct: { holder: `worker ${holder}`, delivered: { at: -age } },
});

describe("the seals of a task stream", () => {
  it("take every result once and in time, in batches that one worker has", async () => {
    const results = fc.array(fc.tuple(fc.nat(3), fc.nat(1.1 * SEAL_MS)), { maxLength: 900, size: "max" });
    const property = fc.property(results, fc.boolean(), (drawn, isLast) => {
      const left = new Set(drawn.map(([holder, age], index) => finishedTask(index, holder, age)));
      for (let seal = nextSeal([...left], 0, isLast); seal; seal = nextSeal([...left], 0, isLast)) {
        const { tasks, batchSize } = seal;
        expect(tasks).to.have.length.within(1, CHANNEL_LIMITS.sealTasks);
        expect(tasks.every((task, at) => task.direct.holder === tasks[at - (at % batchSize)].direct.holder)).to.equal(
          true,
        );
        expect(tasks.every((task) => left.delete(task))).to.equal(true);
      }
      expect([...left].filter(({ age }) => isLast || age >= SEAL_MS)).to.deep.equal([]);
      expect(left.size).to.be.below(CHANNEL_LIMITS.sealTasks);
    });
    await fc.assert(property, { seed: 1, numRuns: 60 });
  });

  it("have one batch for each worker at a steady rate", () => {
    const tasks = Array.from({ length: 61 }, (_, index) => finishedTask(index, index % 2, (SEAL_MS * index) / 60));
    expect(nextSeal(tasks, 0, false)).to.include({ batchSize: 30 });
  });

  it("fit into a manifest, and count only in a stream's job of that size", () => {
    const requester = Wallet.createRandom().address;
    const tasks = Array.from({ length: CHANNEL_LIMITS.sealTasks }, (_, at) => ({
      holder: "0x0123456789",
      task: 2 ** 32 - at,
    }));
    const manifest = { seal: encodeSeal(tasks) };
    const salt = streamSalt({ id: "a".repeat(20), channel: "b".repeat(8) }, ZeroHash);
    const spec = { requester, salt, taskCount: BigInt(tasks.length) };
    expect(JSON.stringify(manifest)).to.have.length.below(12_000);
    expect(sealedTasksIn(spec, manifest)).to.deep.equal(tasks);
    expect(sealedTasksIn({ ...spec, taskCount: 401n }, manifest)).to.equal(undefined);
    expect(sealedTasksIn({ ...spec, salt: ZeroHash }, manifest)).to.equal(undefined);
  });
});
