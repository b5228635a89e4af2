// Members vote, come, go and fail at random, several times in a block; the rules are in test/PROPERTIES.md.
import { expect } from "chai";
import { ZeroAddress } from "ethers";
import * as fc from "fast-check";
import { type At, type Chain, type Log, type Receipt, Refusal, startChain } from "./lib/chain.ts";
import { deployMembers, keyOf, type Motion, motion, profileOf, seatsOf, Validators, vote } from "./lib/members.ts";

const PEOPLE = 7;
const EPISODES = Number(process.env.CONUN_MEMBERS_EPISODES ?? 12);
const VOTE_TERM = 14 * 86_400;

const person = fc.nat(PEOPLE - 1);
const kind = <K extends string>(...kinds: K[]) => fc.constantFrom(...kinds);
const step = fc.record({
  kind: fc.oneof(
    { weight: 4, arbitrary: kind("add", "remove", "remove", "replace", "call") },
    { weight: 4, arbitrary: kind("sit", "attend") },
    { weight: 3, arbitrary: kind("fail", "fail", "return", "wait", "withdraw", "copy") },
  ),
  one: person,
  other: person,
  /** Who takes part, a bit for each. */
  who: fc.tuple(fc.nat(2 ** PEOPLE - 1), fc.nat(2 ** PEOPLE - 1)).map(([some, more]) => some | more),
  endsBlock: fc.boolean(),
});
type Step = typeof step extends fc.Arbitrary<infer T> ? T : never;

/** How often each thing happened, in all episodes. */
type Seen = Record<"passed" | "came" | "went" | "waited" | "several", number>;

/** Plays steps, and keeps its own books of votes, of what was decided, and of whose node runs. */
class Episode {
  readonly #chain: Chain;
  readonly #members: At;
  readonly #seen: Seen;
  readonly #people: readonly string[];
  readonly #validators: Validators;
  readonly #seated: Set<string>;
  readonly #running: Set<string>;
  readonly #votes = new Map<string, { what: Motion; times: Map<string, number> }>();
  readonly #invited = new Map<string, string>();
  readonly #leaving = new Set<string>();
  #block: Log[] = [];
  #now: number;

  constructor(chain: Chain, members: At, founders: readonly string[], now: number, seen: Seen) {
    [this.#chain, this.#members, this.#now, this.#seen] = [chain, members, now, seen];
    this.#people = chain.accounts;
    this.#validators = new Validators(founders.map(keyOf));
    [this.#seated, this.#running] = [new Set(founders), new Set(this.#people)];
  }

  async play({ kind, who, endsBlock, ...step }: Step): Promise<void> {
    const [one, other] = [this.#people[step.one] as string, this.#people[step.other] as string];
    const some = this.#people.filter((_, place) => (who >> place) & 1);
    const seat = [...this.#seated][step.one % this.#seated.size] as string;
    const call = { to: this.#members.address, data: this.#members.abi.encodeFunctionData("isLeaving", [one]) };
    const motions = {
      add: { joining: one },
      remove: { leaving: step.other === 0 ? one : seat },
      replace: { leaving: seat, joining: other },
      call: { calls: [call] },
    };
    if (kind === "sit") for (const account of some) await this.#sit(account, keyOf(account));
    else if (kind === "attend") await this.#attend(some);
    else if (kind === "copy") await this.#copy(some, seat);
    else if (kind === "withdraw") await this.#withdraw(seat);
    else if (kind === "fail") await this.#fail(seat);
    else if (kind === "return") for (const account of some) this.#running.add(account);
    else if (kind === "wait") await this.#endBlock([30, 3_600, 90_000, VOTE_TERM - 3_600][step.other % 4] as number);
    else for (const account of some) await this.#vote(account, motion(motions[kind]));
    if (endsBlock) await this.#endBlock(1);
  }

  /** With all nodes back, nothing that was decided keeps waiting. */
  async finish(): Promise<void> {
    for (const account of this.#people) this.#running.add(account);
    for (let round = 0; round < 2; round++) await this.#attend(this.#people);
    await this.#endBlock(1);
    for (const account of this.#people) expect(await this.#members.call("isLeaving", account)).to.equal(false);
  }

  async #endBlock(seconds: number): Promise<void> {
    this.#validators.update(this.#block);
    this.#block = [];
    const seats = await seatsOf(this.#members);
    expect(
      seats.map(({ key }) => key),
      "the consensus has the contract's keys",
    ).to.have.members([...this.#validators.keys]);
    expect(this.#validators.decide([...this.#running].map(keyOf)), "blocks can be made").to.equal(true);
    this.#now += seconds;
    await this.#chain.request("evm_mine", this.#now);
  }

  /** A node fails that the chain can do without. Answers to a roll call are believed for a minute. */
  async #fail(account: string): Promise<void> {
    await this.#endBlock(61);
    if (this.#validators.decide([...this.#running].filter((one) => one !== account).map(keyOf)))
      this.#running.delete(account);
  }

  /** Sends within the present block. @returns The names of its events; undefined if it was refused. */
  async #send(sending: () => Promise<Receipt>): Promise<string[] | undefined> {
    await this.#chain.request("evm_setNextBlockTimestamp", this.#now);
    const receipt = await sending().catch((error: unknown) => {
      if (!(error instanceof Refusal) || /Panic|reverted/.test(error.message)) throw error;
    });
    if (receipt === undefined) return undefined;
    this.#block.push(...receipt.logs);
    const events = this.#members.events(receipt);
    const changes = events.filter(({ name }) => name === "SeatChanged");
    const newcomer = changes.find(({ args }) => args.isTaken)?.args.account.toLowerCase();
    for (const { args } of changes) this.#bookSeat(args.account.toLowerCase(), args.isTaken, newcomer);
    if (newcomer === undefined && changes.length > 1) this.#seen.several++;
    return events.map(({ name }) => name);
  }

  #bookSeat(account: string, isTaken: boolean, newcomer: string | undefined): void {
    this.#seen[isTaken ? "came" : "went"]++;
    if (isTaken) {
      expect(this.#invited.get(account), "who comes was invited, to a seat that is free").to.equal(ZeroAddress);
      this.#invited.delete(account);
      this.#seated.add(account);
      return;
    }
    const wasDecided = newcomer === undefined ? this.#leaving.has(account) : this.#invited.get(newcomer) === account;
    expect(wasDecided, "who goes was voted out").to.equal(true);
    for (const [invited, replaces] of this.#invited) if (replaces === account) this.#invited.delete(invited);
    if (newcomer !== undefined) this.#invited.set(newcomer, ZeroAddress);
    for (const [key, { what, times }] of this.#votes)
      what.leaving === account ? this.#votes.delete(key) : times.delete(account);
    this.#seated.delete(account);
    this.#leaving.delete(account);
  }

  async #vote(account: string, what: Motion): Promise<void> {
    const events = await this.#send(() => vote(this.#members, account, what));
    if (events === undefined) return;
    expect(this.#seated.has(account), "who votes is a member").to.equal(true);
    const isOfSeat = this.#seated.has(what.leaving);
    const key = JSON.stringify([what, isOfSeat]);
    const { times } = this.#votes.get(key) ?? { times: new Map<string, number>() };
    this.#votes.set(key, { what, times: times.set(account, this.#now) });
    const others = [...this.#seated].filter((one) => one !== what.leaving);
    const votes = others.filter((one) => this.#now <= (times.get(one) ?? 0) + VOTE_TERM).length;
    const resigns = what.leaving === account && what.joining === ZeroAddress;
    const passes = 2 * votes > others.length || others.length === 0 || resigns;
    expect(events.includes("MotionPassed"), `${votes} of ${others.length} pass it`).to.equal(passes);
    if (!passes) return;
    this.#seen.passed++;
    this.#votes.delete(key);
    if (what.joining !== ZeroAddress) this.#invited.set(what.joining, what.leaving);
    else if (isOfSeat) this.#leaving.add(what.leaving);
    else this.#invited.delete(what.leaving);
  }

  async #withdraw(account: string): Promise<void> {
    for (const [key, { what, times }] of this.#votes) {
      const tally = await this.#members.call<{ id: string }>("tallyOf", what).catch(() => undefined);
      if (tally === undefined || key !== JSON.stringify([what, this.#seated.has(what.leaving)])) continue;
      if (times.delete(account)) await this.#send(() => this.#members.send(account, "withdraw", tally.id));
    }
  }

  async #sit(account: string, key: string): Promise<string[] | undefined> {
    if (!this.#running.has(account)) return undefined;
    return this.#send(() => this.#members.send(account, "takeSeat", key, profileOf(account)));
  }

  /** Newcomers name the key of a member that stays. */
  async #copy(accounts: readonly string[], member: string): Promise<void> {
    for (const account of accounts.filter((one) => this.#invited.get(one) !== member)) {
      expect(await this.#sit(account, keyOf(member)), "no key has two seats").to.equal(undefined);
    }
  }

  async #attend(accounts: readonly string[]): Promise<void> {
    for (const account of accounts.filter((one) => this.#running.has(one))) {
      if (await this.#members.call("isCalled", account)) await this.#send(() => this.#members.send(account, "attend"));
    }
    const haveAllAnswered = [...this.#seated].every((one) => accounts.includes(one) || !this.#running.has(one));
    for (const account of haveAllAnswered ? this.#leaving : [])
      if (await this.#members.call("isLeaving", account)) this.#seen.waited++;
  }
}

describe("members at random", () => {
  it("change seats as a majority has decided, and never so that CometBFT halts", async function () {
    this.timeout(10_000 * EPISODES);
    const chain = await startChain({ accounts: PEOPLE, hardfork: "osaka" });
    const seen: Seen = { passed: 0, came: 0, went: 0, waited: 0, several: 0 };
    const steps = fc.array(step, { minLength: 40, maxLength: 40 });
    const episode = fc.property(fc.constantFrom(1, 2, 4, 4, 5, 7), steps, async (size, steps) => {
      const founders = chain.accounts.slice(0, size);
      const members = await deployMembers(chain, founders);
      const { timestamp } = await chain.request<{ timestamp: string }>("eth_getBlockByNumber", "latest", false);
      const played = new Episode(chain, members, founders, Number(timestamp), seen);
      for (const one of steps) await played.play(one);
      await played.finish();
    });
    await fc
      .assert(episode, { numRuns: EPISODES, endOnFailure: true, plugins: [fc.unbiased()] })
      .finally(() => chain.close());
    // With other seeds a short run may meet less.
    if (process.env.CONUN_SEED === undefined)
      for (const [what, times] of Object.entries(seen)) expect(times, what).to.be.above(0);
  });
});
