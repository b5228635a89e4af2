import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "chai";
import { openWire } from "../../../test/lib/proxy.ts";
import { useSimulation } from "../../../test/lib/simulation/mocha.ts";
import type { Address, Client, Hex } from "../../src/index.ts";
import { getGameClock } from "../../src/index.ts";
import { type Habit, hasTurn, liar, Opponent, type Side, wanderer } from "./lib/opponents.ts";
import { GameStage, type Staged, sourceOf } from "./lib/stage.ts";

useSimulation();

const TRUE = { turns: 30, value: 5 };
const LIE = { turns: 33, value: 8 };
const FROM = 250;

describe("disputes: a player on a chain that gives trouble", function () {
  this.timeout(300_000);
  let stage: GameStage;
  let worker: Client;
  let watcher: Client;
  let signal: AbortSignal;

  beforeEach(async () => {
    stage = await GameStage.start();
    worker = (await stage.worker()).client;
    watcher = await stage.client(3);
    signal = AbortSignal.timeout(120_000);
  });
  afterEach(() => stage.stop());

  const game = (staged: Staged, client: Client, challenger: Address, habit: Habit): Opponent =>
    new Opponent(client, staged, { ...staged.ref, position: 0n, challenger }, habit);

  /**
   * Undoes each of a player's moves once. The opponent waits for that: otherwise a reorganisation could undo its answer
   * instead of the player's move, or change the game between two of its reads.
   */
  function reorganiser(depth: number) {
    const moves = new Map<string, "sent" | "confirmed" | "undone">();
    const onEvent = (event) => {
      // A reorganisation between two of the player's reads can suggest a move that the contract then refuses.
      if (event.type === "failed" && moves.get(event.move.key) === "sent") moves.delete(event.move.key);
      if ((event.type !== "sent" && event.type !== "confirmed") || event.move === "withdraw") return;
      if (moves.get(event.move.key) !== "undone") moves.set(event.move.key, event.type);
    };
    const play = async (opponent: Opponent, side: Side): Promise<void> => {
      for (; ; await sleep(100, undefined, { signal })) {
        const clock = await getGameClock(watcher, { id: opponent.id });
        const [key, state] = [...moves].find(([, one]) => one !== "undone") ?? [];
        if (state === "sent") continue;
        if (state === "confirmed") {
          moves.set(key, "undone");
          await stage.anvil.request("anvil_reorg", depth, []);
        } else if (clock.state === "over") return;
        else if (hasTurn(side, clock)) await opponent.move();
      }
    };
    return { moves, onEvent, play };
  }

  for (const depth of [1, 2]) {
    it(`a challenger whose every move is undone once, with ${depth} block${depth === 1 ? "" : "s"}`, async () => {
      const staged = await stage.reveal({ tasks: [TRUE], lies: new Map([[0, LIE]]) });
      // What was revealed stays.
      await stage.anvil.request("anvil_mine", "0x4");
      const { moves, onEvent, play } = reorganiser(depth);
      const player = stage.player(watcher, sourceOf(staged), { onEvent });
      await player.start();
      player.accuse({ ...staged.ref, wrong: [0n] });
      const lying = game(staged, worker, watcher.address as Address, liar(staged, FROM));
      await play(lying, "defender");
      const { end } = await player.settled(lying.id, signal);
      expect(end).to.include({ won: true });
      expect(moves.size).to.equal(8);
    });
  }

  it("a defender whose every move is undone once", async () => {
    const staged = await stage.reveal({ tasks: [TRUE] });
    await stage.anvil.request("anvil_mine", "0x4");
    const { moves, onEvent, play } = reorganiser(1);
    await stage.player(worker, sourceOf(staged), { onEvent }).start();
    const walking = game(
      staged,
      watcher,
      watcher.address as Address,
      wanderer((round) => round),
    );
    await walking.challenge();
    await play(walking, "challenger");
    expect(moves.size).to.equal(8);
  });

  it("nodes that come and go", async () => {
    const staged = await stage.reveal({ tasks: [TRUE], lies: new Map([[0, LIE]]) });
    const wire = await openWire(stage.anvil.url);
    const pool = { rounds: 1, backoffMs: 10, timeoutMs: 2_000 };
    const far = await stage.client(3, { rpc: wire.url, pool });
    const player = stage.player(far, sourceOf(staged));
    await player.start();
    player.accuse({ ...staged.ref, wrong: [0n] });
    let cuts = 0;
    const cutting = setInterval(() => {
      cuts++;
      wire.cut();
      setTimeout(() => wire.mend(), 150);
    }, 600);
    try {
      const lying = game(staged, worker, far.address as Address, liar(staged, FROM));
      await lying.play("defender", signal);
      const { end } = await player.settled(lying.id, signal);
      expect(end).to.include({ won: true, ending: "step" });
      expect(cuts).to.be.at.least(2);
      expect(player.log.some(({ type }) => type === "trouble" || type === "failed")).to.equal(true);
    } finally {
      clearInterval(cutting);
      await stage.dismiss();
      await wire.stop();
    }
  });

  it("a node that tells other events than the contract stores", async () => {
    const staged = await stage.reveal({ tasks: [TRUE], lies: new Map([[0, LIE]]) });
    // Forgets the midpoints of all rounds.
    // Where nothing is told it looks after 600 times this pause.
    const deaf = await stage.client(3, { pollingMs: 5 });
    const { provider } = deaf;
    const getLogs = provider.getLogs.bind(provider);
    let lost = 0;
    provider.getLogs = async (filter) => {
      const logs = await getLogs(filter);
      const kept = logs.filter(({ address, data }) => address !== deaf.deployment.disputeGame || data.length < 1800);
      lost += logs.length - kept.length;
      return kept;
    };
    const player = stage.player(deaf, sourceOf(staged), { mirrors: [await stage.stranger()] });
    await player.start();
    player.accuse({ ...staged.ref, wrong: [0n] });
    const lying = game(staged, worker, deaf.address as Hex, liar(staged, FROM));
    await lying.play("defender", signal);
    const { end } = await player.settled(lying.id, signal);
    expect(end).to.include({ won: true, ending: "step" });
    expect(lost).to.be.above(0);
  });
});
