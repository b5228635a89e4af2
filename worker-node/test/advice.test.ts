import { expect } from "chai";
import { whyNoPostgres } from "../../subgraph/node/programs.ts";
import { simulateCommand } from "../src/commands/simulate.ts";
import { stakeAdd, stakeSetup } from "../src/commands/stake.ts";
import { statusCommand } from "../src/commands/status.ts";
import { whyCommand } from "../src/commands/why.ts";
import { type WorkerErrorCode, workerErrors } from "../src/errors.ts";
import { keepSpeed } from "../src/simulate/speed.ts";
import { VERSION } from "../src/version.ts";
import { NO_ACT, TRIALS } from "./lib/advice-cases.ts";
import { Scene } from "./lib/advice-scene.ts";
import { stopPostgresAfter } from "./lib/postgres.ts";
import { primesUpTo } from "./lib/stage.ts";
import { until } from "./lib/wait.ts";

describe("what errors advise", () => {
  const followed = TRIALS.flatMap(({ follows }) => Object.entries(follows));

  it("is tried, or is no act: a new error gets a line in lib/advice-cases.ts", () => {
    expect([...followed.map(([code]) => code), ...Object.keys(NO_ACT)]).to.have.members(Object.keys(workerErrors));
  });

  it("is what the trials do", () => {
    for (const [code, words] of followed) expect(workerErrors[code as WorkerErrorCode].hint, code).to.match(words);
  });
});

describe("an owner with results open", function () {
  this.timeout(300_000);
  // Each goes on from where the one before has ended.
  this.bail(true);
  let scene: Scene;

  before(async () => {
    scene = await Scene.open();
    await scene.prepare();
    await keepSpeed(scene.loaded.stateDir, { version: VERSION, cores: 1, stepsPerSecond: 1e9, measuredAt: 0 });
  });
  after(() => scene?.close());

  it("was told what can be lost before it staked, and needed to name no amount", async () => {
    const line = /^Can be lost: 29 CON at most: through wrong .*; unbonding takes 60 s after/m;
    expect(await scene.said(simulateCommand))
      .to.match(/stake setup stakes 29 CON/)
      .and.match(line);
    const recommended = await scene.said((context) => stakeSetup(context, undefined, scene.wallet));
    expect(recommended)
      .to.match(line)
      .and.match(/staked +29 CON/);
    expect(await scene.said((context) => stakeAdd(context, "90", scene.wallet))).to.match(
      /^Can be lost.*: 90 CON at most/,
    );
    const named = await scene.said((context) => stakeSetup(context, "1000", scene.wallet));
    expect(named).to.match(/^Can be lost: up to 500 CON at a time, 1000 CON at most/);
  });

  it("reads it in status, and in why which bond would pass the limit", async () => {
    await scene.work();
    await scene.stage.post({ inputs: primesUpTo(40), bond: 475n * 10n ** 18n });
    const says = (command: typeof whyCommand, words: RegExp) =>
      until(`it says ${words}`, async () => words.test(await scene.said(command)) || undefined);
    await says(statusCommand, /^can be lost +30 CON now, up to 500 CON at a time, 1000 CON at most: .* takes 60 s/m);
    await says(whyCommand, /stake-at-risk.*30 CON of 500 CON at risk, 475 CON more needed/s);
  });

  for (const { title, needsPostgres, act } of TRIALS) {
    (needsPostgres && whyNoPostgres() !== undefined ? it.skip : it)(title, async () => {
      await act(scene);
      await scene.holdsAll();
    });
  }

  it("has all results shown and paid after that, and has lost nothing", () => scene.finish());
});
stopPostgresAfter();
