import {
  type Address,
  approve,
  type Client,
  ContractError,
  type Conun,
  challenge,
  close,
  collectDemand,
  collectGame,
  con,
  concedeGame,
  demandChunk,
  expire,
  fund,
  getAllotmentOf,
  type Hex,
  type Job,
  post as postSpec,
  release,
  reveal,
  setAllotment,
  settle,
  timeoutDemand,
  timeoutGame,
  toUnits,
  withdraw,
} from "@conun/sdk";
import { toHex } from "@conun/vm";
import * as fc from "fast-check";
import { stranger } from "../../../test/lib/dispute/affair.ts";
import { Hand, type Said, type Seat } from "../../../test/lib/dispute/hand.ts";
import { postProvable, WINDOW } from "../../../test/lib/dispute/stage.ts";
import { travel } from "../../../test/lib/dispute/time.ts";
import { type Market, post } from "../../../test/lib/market.ts";
import { mixerInput } from "../../../test/lib/programs.ts";
import "../../../test/lib/seed.ts";
import { saying } from "./past.ts";

/** What a worker does with a slot. */
const MANNERS = ["right", "wrong", "hides", "idles", "leaves"] as const;
/** What is held against a provable result, and whether its worker then gives up or stays silent. */
const DOUBTS = ["conceded", "challenged", "demanded"] as const;

/** A job and what happens to it. */
export interface Plan {
  readonly judge: "votes" | "proofs" | "audits";
  /** The step price in thousandths of a CON. */
  readonly price: number;
  readonly batches: readonly {
    /** Slot after slot; where a proof job has no slot left, the next one tries the first again. */
    readonly manners: readonly (typeof MANNERS)[number][];
    readonly doubts: readonly (typeof DOUBTS)[number][];
  }[];
  /** Which worker comes first. */
  readonly first: number;
  readonly isFunded: boolean;
  readonly isClosed: boolean;
  /** Whether anybody ends what is due. */
  readonly isEnded: boolean;
}

const often = fc.nat(3).map((one) => one > 0);
const plan: fc.Arbitrary<Plan> = fc.record({
  judge: fc.constantFrom("votes", "proofs", "audits"),
  price: fc.integer({ min: 1, max: 1500 }),
  batches: fc.array(
    fc.record({
      manners: fc.array(fc.constantFrom("right", "right", ...MANNERS), { minLength: 1, maxLength: 3 }),
      doubts: fc.array(fc.constantFrom(...DOUBTS), { maxLength: 2 }),
    }),
    { minLength: 1, maxLength: 2 },
  ),
  first: fc.nat(2),
  isFunded: fc.boolean(),
  isClosed: fc.boolean(),
  isEnded: often,
});

/** Some jobs at the same time, and the hours that go by after them. */
export const markets = fc.record({ plans: fc.array(plan, { minLength: 1, maxLength: 3 }), hours: fc.nat(30) });

const ALL = { first: 0, price: 1234, isFunded: true, isClosed: true, isEnded: true } as const;
/** A market with each way in which a result is refuted, and an audit. */
export const EVERYTHING: readonly Plan[] = [
  {
    ...ALL,
    judge: "votes",
    batches: [
      { manners: ["right", "wrong", "right"], doubts: [] },
      { manners: ["right", "hides", "right"], doubts: [] },
    ],
  },
  { ...ALL, judge: "audits", batches: [{ manners: ["right", "right"], doubts: [] }] },
  {
    ...ALL,
    judge: "proofs",
    batches: [
      { manners: ["wrong"], doubts: ["challenged", "conceded"] },
      { manners: ["wrong"], doubts: ["challenged", "demanded"] },
      { manners: ["leaves", "wrong"], doubts: ["demanded", "challenged"] },
    ],
  },
];

/** Seconds from a claim to its commitment. */
const EXECUTE = 900;
/** Tenths of it that the first to reveal waits at most. */
const WAITS = 15;
const STAKE = con("1000");

/** Anybody may try anything: what the contracts refuse does not happen. */
const unlessRefused = <T>(call: Promise<T>): Promise<T | undefined> =>
  call.catch((error: unknown) => {
    if (error instanceof ContractError) return undefined;
    throw error;
  });

type Later = () => Promise<unknown>;

/** People who live plans on a market. */
export class Crowd {
  readonly #market: Market;
  readonly #requester: Conun;
  readonly #hands: Readonly<Record<"voters" | "provers", readonly Hand[]>>;
  readonly #doubters: readonly Client[];

  private constructor(market: Market, requester: Conun, hands: readonly Hand[], doubters: readonly Client[]) {
    this.#market = market;
    this.#requester = requester;
    this.#hands = { voters: hands.slice(0, 3), provers: hands.slice(3) };
    this.#doubters = doubters;
  }

  static async gather(market: Market): Promise<Crowd> {
    const { market: votes, disputeGame: proofs } = market.deployment;
    const scopes = [votes, votes, votes, proofs, proofs, proofs];
    const hands = await Promise.all(scopes.map((scope) => Hand.hire(market, STAKE, market.node.url, scope)));
    return new Crowd(market, await market.requester(con("200000")), hands, [
      await stranger(market),
      await stranger(market),
    ]);
  }

  /** Jobs are posted, worked on and doubted. @returns What ends them, once their time is over. */
  async begin(plans: readonly Plan[]): Promise<Later> {
    const later: Later[] = [];
    for (const plan of plans) {
      const job = await this.#post(plan);
      const ends: Later[] = [];
      for (const batch of plan.batches.keys()) ends.push(...(await this.#work(job, plan, batch)));
      const { client } = this.#requester;
      const { spec } = job;
      if (plan.isFunded) {
        await approve(client, { spender: client.deployment.market, amount: con("1") });
        await unlessRefused(fund(client, { spec, amount: con("1") }));
      }
      const batches = plan.batches.map(
        (_, batch) => () => settle(client, { spec, batches: [BigInt(batch)], payOut: batch === 0 }),
      );
      if (plan.isEnded) later.push(...ends, ...batches, () => travel(this.#market, 2 * WINDOW), ...batches);
      if (plan.isClosed) later.push(() => close(client, { spec }));
    }
    return async () => {
      await travel(this.#market, 2 * WINDOW);
      for (const step of later) await unlessRefused(step());
      const { client, address: operator } = this.#hands.voters[plans[0]?.first ?? 0] as Hand;
      await unlessRefused(withdraw(client));
      const allotmentId = await getAllotmentOf(client, { operator });
      await unlessRefused(setAllotment(client, { allotmentId, units: toUnits(STAKE / 2n) + BigInt(later.length) }));
    };
  }

  async #post({ judge, price, batches }: Plan): Promise<Job> {
    // The last batch is left alone.
    const inputs = Array.from({ length: batches.length + 1 }, (_, task) => mixerInput(1000, task));
    const options = { batchSize: 1, budget: con("1000"), price: { stepPrice: (con("1") * BigInt(price)) / 1000n } };
    if (judge === "votes")
      return post(this.#requester, inputs, { ...options, replicas: 2, timeouts: { execute: EXECUTE } });
    const stage = { market: this.#market, requester: this.#requester };
    const job = await postProvable(stage, inputs, { ...options, auditRate: judge === "audits" ? 1 : 0 });
    if (judge === "proofs") return job;
    // The same once more with a price that rises: an audit is paid the highest one.
    const { client } = this.#requester;
    const spec = { ...job.spec, minStepPrice: job.spec.maxStepPrice / 2n, rampSeconds: WINDOW };
    await approve(client, { spender: client.deployment.market, amount: spec.budget });
    return this.#requester.attach((await postSpec(client, { spec, hint: "" })).jobId);
  }

  #reveal({ client }: Hand, { job, batch, slot }: Seat, { tree }: Said, salt: Hex): Promise<unknown> {
    const opening = { batch, slot, resultRoot: toHex(tree.root), totalSteps: tree.totalSteps, salt, hint: "" };
    return reveal(client, { jobId: job.id, openings: [opening] });
  }

  async #work(job: Job, { judge, batches, first }: Plan, number: number): Promise<Later[]> {
    const { manners = [], doubts = [] } = batches[number] ?? {};
    const hands = this.#hands[judge === "votes" ? "voters" : "provers"];
    const [{ spec }, batch] = [job, BigInt(number)];
    const later: Later[] = [];
    const shown: (() => Promise<{ readonly hand: Hand; readonly seat: Seat }>)[] = [];
    let slot = 0;
    for (const [at, manner] of manners.entries()) {
      const hand = hands[(first + at) % hands.length] as Hand;
      const seat = await unlessRefused(hand.claim(job, slot, batch));
      if (seat === undefined) continue;
      if (manner === "leaves") {
        await release(hand.client, { spec, ...seat });
        continue;
      }
      slot++;
      if (manner === "idles" || manner === "hides") later.push(() => expire(hand.client, { spec, ...seat }));
      if (manner === "idles") continue;
      const said = saying(number, manner, 1_000_000n);
      const salt = await hand.commit(seat, said);
      if (manner !== "hides") shown.push(() => this.#reveal(hand, seat, said, salt).then(() => ({ hand, seat })));
      if (judge !== "audits") continue;
      // The audit is drawn by a later block.
      await this.#market.request("anvil_mine", "0x3");
    }
    // Nothing is revealed while others may still come.
    const results = [];
    for (const show of shown) {
      let result = await unlessRefused(show());
      for (let waits = 0; result === undefined && results.length === 0 && waits < WAITS; waits++) {
        await travel(this.#market, EXECUTE / 10);
        result = await unlessRefused(show());
      }
      results.push(result);
    }
    const [doubted] = results;
    if (judge === "votes" || doubted === undefined) return later;
    const { hand, seat } = doubted;
    for (const [at, doubt] of doubts.entries()) {
      const client = this.#doubters[at] as Client;
      const place = { jobId: job.id, batch, slot: seat.slot, turn: seat.turn, position: 0n };
      const game = { ...place, challenger: client.address as Address };
      const asked = { ...place, kind: "output", index: 0 } as const;
      if (doubt === "demanded") {
        await unlessRefused(demandChunk(client, { spec, ...asked }));
        later.push(
          () => collectDemand(client, { asked }),
          () => timeoutDemand(client, { spec, asked }),
        );
        continue;
      }
      await unlessRefused(challenge(client, { spec, ...place }));
      if (doubt === "conceded") await unlessRefused(concedeGame(hand.client, { spec, game }));
      // The second to doubt lays claim to the reward too; the first plays to the end, also of a result that has fallen.
      if (at > 0) later.push(() => collectGame(client, { game }));
      later.push(() => timeoutGame(client, { spec, game }));
    }
    return later;
  }
}
