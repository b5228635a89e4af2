import { expect } from "chai";
import type { Move, Sequence } from "./moves/move.ts";
import type { BROKEN } from "./pay/code.ts";
import { COALITIONS, payWorlds } from "./pay/world.ts";
import { isFind, Judge } from "./search/judge.ts";
import { asTest } from "./search/print.ts";
import { newProgress, step } from "./search/search.ts";
import type { Member } from "./world/accounts.ts";
import { DAY } from "./world/prices.ts";

const SEED = 1;
/** A number, not a time: every machine tries the same ones. */
const SEQUENCES = 250;

const of = (member: Member, ...moves: Move[]): Sequence => ({ world: "pay", coalition: [member], moves });

/** What each rule is there against, and who loses without it. */
const AGAINST: Readonly<Record<keyof typeof BROKEN, readonly [loser: string, Sequence]>> = {
  notice: [
    "till",
    of(
      "hub",
      { by: "hub", call: "till.cutOff" },
      { by: "hub", call: "lines.giveNotice" },
      { wait: 29 * DAY },
      { by: "hub", call: "lines.withdraw" },
    ),
  ],
  refunds: ["till", of("ann", ...Array<Move>(2).fill({ by: "ann", call: "lines.refund", about: "RefundSigned" }))],
  ceiling: [
    "customer",
    of("hub", {
      by: "hub",
      call: "channels.claim",
      about: "VoucherSigned",
      args: { "voucherClaims.totalClaimed": "more" },
    }),
  ],
  delay: [
    "hub",
    of(
      "ann",
      { by: "ann", call: "channels.initiateWithdraw", args: { amount: "100 USD" } },
      { by: "ann", call: "channels.finalizeWithdraw" },
    ),
  ],
};

describe("a coalition among those who pay", function () {
  this.timeout(300_000);
  const judge = new Judge(payWorlds());

  it("leaves everybody with what is due where it does nothing", async () => {
    for (const coalition of COALITIONS) {
      const { others } = await (await judge.begin({ world: "pay", coalition })).end();
      // A hub that claims nothing leaves the customer what it has signed for.
      const unclaimed = coalition.includes("hub") ? ["customer"] : [];
      expect([...others.keys()].filter((name) => others.get(name) !== 0n)).to.deep.equal(unclaimed);
    }
  });

  for (const [rule, [loser, sequence]] of Object.entries(AGAINST)) {
    it(`harms the ${loser} without the rule "${rule}", and nobody with it`, async () => {
      const harm = await new Judge(payWorlds(rule)).play(sequence);
      expect([isFind(harm), harm.loser]).to.deep.equal([true, loser]);
      expect(await judge.play(sequence)).to.deep.equal({ gain: 0, loss: 0, loser: "nobody" });
    });
  }

  it(`finds nothing in ${SEQUENCES} sequences`, async () => {
    const progress = newProgress(SEED);
    while (progress.tried < SEQUENCES) await step(judge, progress);
    expect(progress.finds.map(asTest).join("\n")).to.equal("");
    // It has got somewhere.
    const seen = Object.keys(progress.seen).join();
    for (const event of ["ShownAsPaid", "LineRefunded", "LineClosed", "Claimed", "WithdrawInitiated"]) {
      expect(seen).to.include(`own ${event}`);
    }
  });
});
