import { expect } from "chai";
import * as fc from "fast-check";
import type { Hex, JobSpec } from "../../src/index.ts";
import {
  backupAttempt,
  decodeExtension,
  encodeExtension,
  heldWindowSeconds,
  keeperOf,
  windowSeconds,
} from "../../src/protocol/index.ts";
import { NOBODY } from "../../src/protocol/primitives.ts";
import type { AssignmentState } from "../../src/protocol/state.ts";
import "../../../test/lib/seed.ts";

const SOMEBODY: Hex = `0x${"05".repeat(20)}`;
const SPEC = {
  ...{ resolver: SOMEBODY, replicas: 1, taskCount: 25n, batchSize: 10, challengeWindow: 10, commitTimeout: 600 },
  limits: { steps: 10n ** 9n, pages: 1n, outputBytes: 1n },
  extension: encodeExtension({ replaySpeed: 10n ** 8n, backupDelay: 40 }),
} as JobSpec;
const VERSION_1 = { ...SPEC, extension: encodeExtension({}) };
const QUORUM = { ...SPEC, resolver: NOBODY };

describe("protocol: specifications of version 2", () => {
  it("packs the extension as the market reads it", async () => {
    const field = fc.integer({ min: 0, max: 2 ** 32 - 1 });
    await fc.assert(
      fc.property(
        field,
        field,
        field,
        fc.constantFrom(SOMEBODY, undefined),
        (millions, backupDelay, pool, attester) => {
          const fields = { attester, pool, replaySpeed: BigInt(millions) * 10n ** 6n, backupDelay };
          const extension = encodeExtension(fields);
          const word =
            (BigInt(backupDelay) << 224n) | (BigInt(millions) << 192n) | (BigInt(pool) << 160n) | BigInt(attester ?? 0);
          expect([extension.length, BigInt(extension)]).to.deep.equal([66, word]);
          expect(decodeExtension({ extension })).to.deep.equal(fields);
          expect(keeperOf({ extension })).to.equal(attester);
        },
      ),
    );
  });

  it("rounds a speed into its field, and refuses what does not fit", () => {
    const stored = (replaySpeed: bigint) =>
      decodeExtension({ extension: encodeExtension({ replaySpeed }) }).replaySpeed;
    expect([1n, 2_999_999n, 10n ** 30n].map(stored)).to.deep.equal([
      10n ** 6n,
      2_000_000n,
      (2n ** 32n - 1n) * 10n ** 6n,
    ]);
    expect(() => stored(-1n)).to.throw("replaySpeed");
    for (const backupDelay of [-1, 0.5, 2 ** 32])
      expect(() => encodeExtension({ backupDelay })).to.throw("backupDelay");
    for (const pool of [-1, 0.5, 2 ** 32]) expect(() => encodeExtension({ pool })).to.throw("pool");
  });

  // The same figures as in test/solidity/market/Holds.t.sol.
  it("makes a window of the revealed steps, up to the step limit and 30 days", () => {
    expect([0n, 2_099_999_999n, 2n ** 47n, undefined].map((steps) => windowSeconds(SPEC, steps))).to.deep.equal([
      10, 30, 110, 110,
    ]);
    expect(windowSeconds(SPEC, 2n ** 47n, 2n)).to.equal(60);
    expect(heldWindowSeconds(SPEC, { revealFloor: 100 }, 2n * 10n ** 9n)).to.equal(690);
    const long = { ...SPEC, challengeWindow: 30 * 86_400 - 1 };
    expect([windowSeconds(long), heldWindowSeconds(long, { revealFloor: 100 })]).to.deep.equal([2_592_000, 2_592_000]);
    for (const fixed of [VERSION_1, QUORUM]) {
      expect([windowSeconds(fixed), heldWindowSeconds(fixed, { revealFloor: 100 })]).to.deep.equal([10, 10]);
    }
  });

  it("offers a backup only for an uncommitted claim with time left, in an optimistic job with one replica", () => {
    const holder = { slot: 0, turn: 3, status: "claimed", deadline: 1_600 } as AssignmentState;
    const attempt = (spec: JobSpec, changes: Partial<AssignmentState> = {}, now = 1_000) =>
      backupAttempt(spec, { assignments: [{ ...holder, ...changes }] }, now);
    expect(attempt(SPEC)).to.deep.equal({ holder, turn: 4, from: 1_040 });
    expect(attempt(SPEC, {}, 1_600)).to.include({ turn: 4 });
    expect(attempt(SPEC, {}, 1_601)).to.equal(undefined);
    for (const changes of [{ status: "committed" }, { turn: 255 }, { slot: 1 }] as const) {
      expect(attempt(SPEC, changes)).to.equal(undefined);
    }
    for (const spec of [VERSION_1, QUORUM, { ...SPEC, replicas: 2 }, { ...SPEC, commitTimeout: 39 }]) {
      expect(attempt(spec)).to.equal(undefined);
    }
  });
});
