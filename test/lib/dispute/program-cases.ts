import { con } from "@conun/sdk";
import type { JobOptions } from "@conun/sdk/internal";
import { expect } from "chai";
import { accuseByHand, affair, begun, stranger } from "./affair.ts";
import { endOf, expectRefuted, expectWhole } from "./money.ts";
import { aiming, defending } from "./rival.ts";
import { describeDisputes } from "./stage.ts";
import { forging } from "./story.ts";
import { Watcher } from "./watcher.ts";

const STAKE = con("100");
export const MIB = 2 ** 20;
export const ROOMY = { steps: 1_000_000_000n, memoryBytes: 32 * MIB, outputBytes: MIB };

interface Case {
  readonly what: string;
  readonly program: () => Uint8Array | Promise<Uint8Array>;
  readonly input?: string;
  readonly limits?: JobOptions["limits"];
  /** What truly comes out. */
  readonly trap?: string;
  readonly bytes?: number;
}

/** Plays two disputes about each program: one against a forged result, and one against the right result. */
export function describeProgramDisputes(title: string, cases: readonly Case[]): void {
  describeDisputes(title, (stage) => {
    let watcher: Watcher;

    before(async () => {
      watcher = await Watcher.hire(stage().market);
    });

    for (const one of cases) {
      it(`${one.what}: who lies about it is refuted, who is honest is not`, async () => {
        const { market, requester } = stage();
        const { limits } = one;
        const work = { program: await one.program(), inputs: [new TextEncoder().encode(one.input ?? "")] };
        const options = limits === undefined ? {} : { limits };
        const middle = async (truth: Parameters<typeof forging>[0], index: number) => {
          const { steps } = await (await truth.task(index)).trace.end();
          return forging(truth, index, { kind: "halted", code: 99 }, Math.ceil(steps / 2));
        };
        const lying = await affair(stage(), STAKE, { work, options, tell: middle });
        const { result } = await lying.truth.task(0);
        if (one.bytes !== undefined) expect(result.output.length).to.equal(one.bytes);
        expect(result.kind).to.equal(one.trap === undefined ? "halted" : "trapped");
        const { verdict } = await watcher.examine(lying.seat);
        expect(verdict).to.equal("wrong");
        watcher.accuse(lying.seat, 0);
        const game = await watcher.game(lying.seat);
        await begun(market, lying.worker.client, lying.seat, game).defend(lying.worker, defending(lying.said, 0));
        await watcher.over(lying.seat);
        expect((await endOf(requester.client, game.id)).ending).to.equal("step");
        await expectRefuted(stage(), lying.seat, { owner: lying.worker.address, by: watcher.address, stake: STAKE });

        const honest = await affair(stage(), STAKE, { work, options });
        expect((await watcher.examine(honest.seat)).verdict).to.equal("right");
        const defender = await Watcher.hire(market, { of: honest.worker });
        const { steps } = await (await honest.truth.task(0)).trace.end();
        const attack = await accuseByHand(market, await stranger(market), honest.seat, 0);
        await attack.attack(aiming(Math.ceil(steps / 3)));
        expect((await endOf(requester.client, attack.id)).winner).to.equal(honest.worker.address);
        await expectWhole(requester.client, honest.worker.address, STAKE);
        await defender.stop();
      }).timeout(1_800_000);
    }
  });
}
