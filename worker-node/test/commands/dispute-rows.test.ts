import { LOCAL_CHAIN_ID } from "@conun/sdk";
import { expect } from "chai";
import { disputeRows, poorWatcher } from "../../src/commands/dispute-rows.ts";
import type { WorkerStatus } from "../../src/services/status/worker-status.ts";
import { account, word } from "../lib/samples.ts";

const NONE = { running: "0", won: "0", lost: "0", cancelled: "0", bonds: "0", coinsWon: "0", coinsLost: "0" };
const MILLI = 10n ** 15n;

/** A watcher that has not found anything yet. */
function statusOf(challenges: number, watches = true): WorkerStatus {
  const purse = { perDefence: "0", defence: `${4n * MILLI}`, perChallenge: `${3n * MILLI}`, missing: "0" };
  const sides = { defended: NONE, challenged: NONE, running: [], waiting: 0, gasSpent: "0", profit: "0" };
  return {
    operator: account(7),
    account: { gas: `${MILLI}` },
    chain: { chainId: LOCAL_CHAIN_ID },
    disputes: { ...sides, purse: { ...purse, challenges: `${challenges}` } },
    watch: { enabled: watches },
  } as unknown as WorkerStatus;
}

describe("what status says of disputes", () => {
  it("tells a watcher what a challenge takes, how far its coins reach, and its profit, before any game", () => {
    const rows = new Map(disputeRows(statusOf(5)));
    expect(rows.get("capital")).to.equal("0.003 native tokens for a challenge; enough for 5 more");
    expect(rows.get("profit")).to.equal("0 native tokens, after 0 native tokens of gas");
    expect([...new Map(disputeRows(statusOf(5, false))).keys()]).to.deep.equal(["gas reserve"]);
  });

  it("names a game by its position in the batch, as `conun dispute` does", () => {
    const game = {
      side: "defender",
      job: word(7),
      batch: "1",
      position: "0",
      state: "picking",
      round: 2,
      rest: "wait",
    };
    const status = statusOf(5, false);
    const running = { ...status, disputes: { ...status.disputes, running: [game] } } as unknown as WorkerStatus;
    expect(new Map(disputeRows(running)).get("dispute")).to.equal(
      "over your result: batch 1 of 0x0000000000.., position 0, picking, round 2",
    );
  });

  it("counts games as such: results are lost without one too", () => {
    const status = statusOf(5, false);
    const defended = { ...NONE, rewards: "0", lost: "1", coinsLost: `${MILLI}` };
    const rows = new Map(disputeRows({ ...status, disputes: { ...status.disputes, defended } }));
    expect(rows.get("defended")).to.equal(
      "0 disputes won (0 native tokens), 1 lost (0.001 native tokens), 0 running with 0 native tokens",
    );
  });

  it("warns a watcher that cannot pay for a challenge, with the sum and how to fund it", () => {
    expect(poorWatcher(statusOf(1))).to.equal(undefined);
    const said = poorWatcher(statusOf(0));
    expect(said)
      .to.include("holds 0.001 native tokens")
      .and.include("0.003 native tokens")
      .and.include(`wallet fund ${account(7)}`);
  });
});
