import { expect } from "chai";
import { BATCH_CASES } from "../../../test/lib/batch-cases.ts";
import type { JobSpec } from "../../src/index.ts";
import { type BatchEvent, isBarred, lastAttempt, reduceBatch, untouched } from "../../src/protocol/batch.ts";
import { NOBODY, ZERO_HASH } from "../../src/protocol/primitives.ts";

describe("protocol: a batch by its events", () => {
  for (const { name, spec, events, batch } of BATCH_CASES) {
    it(name, () => {
      const { isProvable, ...slots } = spec;
      const resolver = isProvable ? `0x${"05".repeat(20)}` : NOBODY;
      const job = { ...slots, resolver, taskCount: 10n, batchSize: 10, extension: ZERO_HASH } as JobSpec;
      const told = events.map(([event, fields]) => ({ name: event, batch: 0n, ...fields }) as unknown as BatchEvent);
      const state = told.reduce((before, event) => reduceBatch(job, before, event), untouched(job, 0n));
      const { status, round, slots: opened, stepPrice } = state;
      const slotStates = batch.slotStates.map((_, slot) => lastAttempt(state, slot)?.status);
      expect({ status, round, slots: opened, stepPrice, slotStates }).to.deep.equal(batch);
    });
  }

  it("bars an owner that handed its claim back for free, but not one that a backup displaced", () => {
    const [first, second, resolver] = ["01", "02", "05"].map((byte) => `0x${byte.repeat(20)}`);
    const extension = `0x0000003c00000001${"0".repeat(48)}`;
    const job = { version: 2, resolver, replicas: 1, maxReplicas: 1, taskCount: 1n, batchSize: 1, extension };
    const event = (name, turn, transactionHash, more) => ({ name, slot: 0, turn, log: { transactionHash }, ...more });
    const barred = ["0xb", "0xc"].map((claimedIn) => {
      const events = [
        event("BatchClaimed", 0, "0xa", { owner: first }),
        event("AssignmentReleased", 0, "0xb", { penaltyUnits: 0n }),
        event("BatchClaimed", 1, claimedIn, { owner: second }),
      ];
      return isBarred(
        events.reduce((before, one) => reduceBatch(job, before, one), untouched(job, 0n)),
        first,
      );
    });
    expect(barred).to.deep.equal([false, true]);
  });
});
