import { expect } from "chai";
import { openWire } from "../../../test/lib/proxy.ts";
import { useSimulation } from "../../../test/lib/simulation/mocha.ts";
import { until } from "../../../test/lib/until.ts";
import type { Address, Client } from "../../src/index.ts";
import { challengeResults } from "../../src/requester/verify/challenge.ts";
import { liar, Opponent } from "./lib/opponents.ts";
import { GameStage, type Staged, sourceOf } from "./lib/stage.ts";
import type { Telling } from "./lib/teller.ts";

useSimulation();

const TRUE: Telling = { turns: 30, value: 5 };
const LIE: Telling = { ...TRUE, value: 6 };

describe("disputes: programs that play with one account", function () {
  this.timeout(90_000);
  let stage: GameStage;
  let worker: Client;
  let programs: readonly [Client, Client];
  let signal: AbortSignal;

  before(async () => {
    stage = await GameStage.start();
    worker = (await stage.worker()).client;
    programs = [await stage.client(3), await stage.client(3)];
  });
  beforeEach(() => {
    signal = AbortSignal.timeout(80_000);
  });
  afterEach(() => stage.dismiss());
  after(() => stage.stop());

  const lie = () => stage.reveal({ tasks: [TRUE], lies: new Map([[0, LIE]]) });
  const defender = (staged: Staged): Opponent => {
    const challenger = programs[0].address as Address;
    return new Opponent(worker, staged, { ...staged.ref, position: 0n, challenger }, liar(staged, 1));
  };
  const made = ({ log }: ReturnType<typeof playing>) => log.filter(({ type }) => type === "confirmed").length;
  const playing = (client: Client, ...staged: readonly Staged[]) =>
    stage.player(client, sourceOf(...staged), { defends: "none", shares: true });

  /** Transactions of the account that failed on the chain. */
  async function reverted(fromBlock: number): Promise<number> {
    const { provider, address } = programs[0];
    let count = 0;
    for (let number = fromBlock; number <= (await provider.getBlockNumber()); number++) {
      const block = await provider.getBlock(number, true);
      for (const { hash, from } of block?.prefetchedTransactions ?? []) {
        if (from === address && (await provider.getTransactionReceipt(hash))?.status === 0) count++;
      }
    }
    return count;
  }

  it("make each move once, and one goes on where the other ends", async () => {
    const [one, two] = [await lie(), await lie()];
    const before = await programs[0].provider.getBlockNumber();
    const players = programs.map((client) => playing(client, one, two));
    for (const player of players) {
      await player.start();
      for (const { ref } of [one, two]) player.accuse({ ...ref, wrong: [0n] });
    }
    const defenders = [defender(one), defender(two)];
    await Promise.all(defenders.map((each) => each.play("defender", signal)));
    for (const player of players) {
      for (const { id } of defenders) expect((await player.settled(id, signal)).end).to.include({ won: true });
      await until("nothing is left to do", async () => !player.isOpen(one.ref) || undefined);
    }
    expect(players.reduce((sum, player) => sum + made(player), 0)).to.equal(16);
    expect(await reverted(before)).to.be.at.most(2);
  });

  it("take over what another one has left", async () => {
    const staged = await lie();
    const first = playing(programs[0], staged);
    await first.start();
    first.accuse({ ...staged.ref, wrong: [0n] });
    const opponent = defender(staged);
    const played = opponent.play("defender", signal);
    while (made(first) < 2) await new Promise((resolve) => setTimeout(resolve, 20));
    await first.stop();
    const second = playing(programs[1], staged);
    await second.start();
    await played;
    expect((await second.settled(opponent.id, signal)).end).to.include({ won: true, ending: "step" });
  });

  it("end when their own games have ended", async () => {
    const [other, own] = [await lie(), await lie()];
    const longer = playing(programs[0], other);
    await longer.start();
    longer.accuse({ ...other.ref, wrong: [0n] });
    while (longer.games().length === 0) await new Promise((resolve) => setTimeout(resolve, 20));
    const results = [{ ...own.ref, wrong: [0n] }];
    const ended = challengeResults(programs[1], sourceOf(own), own.spec, results, { signal });
    await defender(own).play("defender", signal);
    expect((await ended).map(({ game, end }) => [game.jobId, end?.won])).to.deep.equal([[own.ref.jobId, true]]);
    expect(longer.isOpen(other.ref)).to.equal(true);
  });

  it("share one player among overlapping calls, and tell each of its own games", async () => {
    const all = [await lie(), await lie(), await lie()];
    const source = sourceOf(...all);
    const heard = all.map(() => new Set());
    const calls = all.map(({ ref, spec }, i) =>
      challengeResults(programs[1], source, spec, [{ ...ref, wrong: [0n] }], {
        ...{ signal, atOnce: true, pledge: false },
        onProgress: ({ event }) => event.type === "game" && heard[i].add(event.game.game.jobId),
      }),
    );
    // The first call ends while the others still need the player.
    for (const [i, staged] of all.entries()) {
      await defender(staged).play("defender", signal);
      expect((await calls[i]).map(({ end }) => end?.won)).to.deep.equal([true]);
    }
    const jobs = all.map(({ ref }) => ref.jobId);
    expect(heard.map((one) => jobs.filter((job) => one.has(job)))).to.deep.equal(jobs.map((job) => [job]));
  });

  it("challenge before they commit to the right root where the window is short, also after an RPC outage", async () => {
    const staged = await stage.reveal({ tasks: [TRUE], lies: new Map([[0, LIE]]), window: 300 });
    const wire = await openWire(stage.anvil.url);
    const sent = [];
    const onStatus = ({ type, record }) => type === "sent" && sent.push(record.kind);
    const client = await stage.client(3, { rpc: wire.url, pool: { backoffMs: 1 }, tx: { onStatus } });
    try {
      wire.cut();
      const ended = challengeResults(client, sourceOf(staged), staged.spec, [{ ...staged.ref, wrong: [0n] }], {
        ...{ signal, atOnce: true },
        onProgress: ({ event }) => event.type === "trouble" && wire.mend(),
      });
      await until("both are sent", async () => sent.length === 2 || undefined);
      expect(sent).to.deep.equal(["challenge", "pledge"]);
      await defender(staged).play("defender", signal);
      expect((await ended).map(({ end }) => end?.won)).to.deep.equal([true]);
    } finally {
      await wire.stop();
    }
  });

  it("send many challenges of a job in one transaction", async () => {
    const staged = await stage.reveal({ tasks: [TRUE], lies: new Map([[0, LIE]]), batches: 5, revealed: 5 });
    const player = playing(programs[0], staged);
    for (const batch of [0n, 1n, 2n, 3n, 4n]) player.accuse({ ...staged.ref, batch, wrong: [0n] });
    await player.start();
    const games = () => player.games().filter(({ game }) => game.jobId === staged.ref.jobId);
    await until("all are challenged", async () => (games().length === 5 && made(player) >= 5) || undefined);
    const confirmed = player.log.filter(({ type, move }) => type === "confirmed" && move.finding !== undefined);
    const { hash, value } = await programs[0].provider.getTransaction(confirmed[0].transaction);
    expect(confirmed.map((one) => [one.transaction, 5n * one.value])).to.deep.equal(Array(5).fill([hash, value]));
  });
});
