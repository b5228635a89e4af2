import { expect } from "chai";
import { BATCH_CASES } from "../../../test/lib/batch-cases.ts";
import type { JobSpec } from "../../src/index.ts";
import { type BatchEvent, lastAttempt, reduceBatch, untouched } from "../../src/protocol/batch.ts";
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
});
