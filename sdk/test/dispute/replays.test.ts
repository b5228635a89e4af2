import { expect } from "chai";
import { useSimulation } from "../../../test/lib/simulation/mocha.ts";
import { abortable, sleep } from "../../src/abort.ts";
import type { DisputeSource } from "../../src/dispute/source.ts";
import type { Address } from "../../src/index.ts";
import { Opponent, wanderer } from "./lib/opponents.ts";
import { GameStage, type Staged, type StagedTask, sourceOf } from "./lib/stage.ts";

useSimulation();

const CORES = 2;

describe("disputes: a player's replays", function () {
  this.timeout(90_000);
  let stage: GameStage;
  before(async () => {
    stage = await GameStage.start();
  });
  after(() => stage.stop());

  it("are one more at a time than there are cores, keep their traces however little memory there is, and give way to what is due before them", async () => {
    const signal = AbortSignal.timeout(80_000);
    const tasks = Array.from({ length: CORES + 2 }, (_, value) => ({ turns: 30, value }));
    const staged: Staged = await stage.reveal({ tasks });
    const urgent = tasks.length - 1;
    const free = Promise.withResolvers<void>();
    const [slow, closed] = [new Set<number>(), new Set<number>()];
    // After its opening, every replay but the urgent one lasts until the test says so.
    const trace: DisputeSource["trace"] = async (_, { index }) => {
      const { truth } = staged.tasks[index] as StagedTask;
      return {
        ...{ replayed: 0, snapshotBytes: 2, end: () => truth.end(), stepProofAt: (step) => truth.stepProofAt(step) },
        close: () => void (slow.has(index) && closed.add(index)),
        async statesAt(steps, options) {
          if (index !== urgent && !steps.includes(2 ** 35)) {
            slow.add(index);
            await abortable(free.promise, options?.signal).finally(() => slow.delete(index));
          }
          return truth.statesAt(steps);
        },
      };
    };
    const source = { ...sourceOf(staged), trace, cores: CORES };
    const player = stage.player((await stage.worker()).client, source, { memoryBytes: 1 });
    await player.start();
    const opponents = await Promise.all(
      tasks.map(async (_, position) => {
        const client = await stage.stranger();
        const game = { ...staged.ref, position: BigInt(position), challenger: client.address as Address };
        return new Opponent(
          client,
          staged,
          game,
          wanderer(() => 0),
        );
      }),
    );
    for (const one of opponents.slice(0, urgent)) await one.challenge();
    const playing = opponents.slice(0, urgent).map((one) => one.play("challenger", signal));
    while (slow.size <= CORES) await sleep(20, signal);

    // The clock for an opening is shorter than that for the moves after it.
    const last = opponents[urgent] as Opponent;
    await last.challenge();
    playing.push(last.play("challenger", signal));
    const isOpened = () => player.games().some(({ id, clock }) => id === last.id && clock.state !== "challenged");
    while (!isOpened()) await sleep(20, signal);
    expect([...closed], "traces that were dropped while they were asked").to.deep.equal([]);
    free.resolve();
    await Promise.all(playing);
    for (const { id } of opponents) expect((await player.settled(id, signal)).end).to.include({ won: true });
    expect(player.log.filter(({ type }) => type === "trouble")).to.deep.equal([]);
  });
});
