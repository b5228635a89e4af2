import { parametersOf } from "@conun/contracts/internal/deploy";
import { CON, Conun, con, getJobState } from "@conun/sdk";
import { windowSeconds } from "@conun/sdk/protocol";
import { expect } from "chai";
import { pino } from "pino";
import { itWithAnvil } from "../../test/lib/chosen-node.ts";
import { tasksOf } from "../../test/lib/planned-chains.ts";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { type LoadedConfig, parseConfig } from "../src/config/load.ts";
import { bonds } from "../src/doctor/bonds.ts";
import { createWorker } from "../src/node.ts";
import { recommendationOf } from "../src/simulate/recommendation.ts";
import { readWorkload } from "../src/simulate/workload.ts";
import type { Worker } from "../src/worker.ts";
import { attack, pursue } from "./lib/challenger.ts";
import { PRIMES, Stage } from "./lib/stage.ts";
import { until } from "./lib/wait.ts";

useSimulation();

const { chainParameters, gameParameters, terms, seedTick } = parametersOf.baseSepolia;
/** At this chain's tip of 1 gwei, gas then costs as many CON as on Base. */
const COINS_PER_CON = 0.002;
const CONFIG = { work: { cores: 1 }, watch: { coins_per_con: String(COINS_PER_CON) } };
const INPUTS = Array.from({ length: 1_000 }, (_, i) => String(i));

describe("a market with Base's parameters", function () {
  this.timeout(300_000);
  const { signal } = new AbortController();
  let stage: Stage;
  let conun: Conun;
  let worker: Worker | undefined;
  let loaded: LoadedConfig;
  const connect = (money?) =>
    Conun.connect({
      rpc: stage.node.url,
      deployment: stage.deployment,
      storage: stage.storage.url,
      signer: stage.wallet(0),
      money,
    });
  const doctor = (operator: number) => bonds(loaded, conun.client, stage.wallet(operator).address, signal);

  before(async () => {
    stage = await Stage.open(gameParameters, chainParameters, { seedTick, terms, hardfork: "osaka" });
    conun = await connect({ coinsPerCon: COINS_PER_CON });
    loaded = { config: parseConfig(CONFIG), stateDir: stage.folder() };
  });
  after(async () => {
    await worker?.stop();
    await conun?.close();
    await stage?.close();
  });

  it("has doctor warn of a stake that holds no default batch", async () => {
    await stage.staff(3, 4, con("20"), con("20"));
    expect(JSON.stringify(await doctor(4))).to.match(/only 20 CON can be reserved.*allocate 0x\w+ 1\d{3} --for proofs/);
  });

  itWithAnvil("pays a worker with the recommended stake for a default batch, which it has defended", async () => {
    const week = { kept: 0n, market: { results: 0 }, stake: { votes: 0n, proofs: 0n } };
    const workload = await readWorkload(conun.client, loaded, signal);
    const { votes, proofs } = recommendationOf(week, {
      expiryFloor: BigInt(terms.expiryFloor),
      limit: "half",
      workload,
    });
    await stage.staff(1, 2, votes * CON, proofs * CON);
    expect(await doctor(2)).to.deep.equal([]);

    // Planned as tasks of ten seconds; strategy/planned-batches.test.ts covers the time that those take.
    const warnings: string[] = [];
    const options = { key: "a", measured: tasksOf(10), onWarning: (text: string) => warnings.push(text) };
    const { id: jobId, spec } = await conun.map(PRIMES, INPUTS, options);
    expect(spec.batchSize).to.equal(INPUTS.length);
    expect(warnings.join()).to.include("results are final about 66 h after they arrive");
    await using other = await connect();
    expect((await other.estimate(PRIMES, INPUTS, options)).spec.batchSize).to.equal(1);
    expect((await other.map(PRIMES, INPUTS, options)).id, "the key finds it under another plan").to.equal(jobId);

    const place = { rpc: stage.node.url, deployment: stage.deployment };
    const dataDir = loaded.stateDir;
    const log = pino({ level: "silent" });
    await stage.pass(600);
    worker = await createWorker({
      ...place,
      operator: stage.wallet(2),
      dataDir,
      lockDir: dataDir,
      log,
      config: CONFIG,
    });
    await worker.start();
    const state = () => getJobState(conun.client, { jobId });
    const seen = (name: string) =>
      until(name, async () => (await state()).timeline.some((event) => event.name === name) || undefined, 240);
    await seen("ResultCommitted");
    // Past an audit, if one is drawn.
    await stage.pass(3 * chainParameters.fillTimeout);
    await seen("ResultRevealed");
    await pursue(conun.client, await attack(conun.client, spec, jobId));
    await stage.pass(windowSeconds(spec));
    await seen("BatchSettled");
    expect((await state()).batches.get(0n).assignments.map(({ status }) => status)).to.deep.equal(["paid"]);
  });

  it("says what segments cost and take", async () => {
    const options = { key: "b", budget: con("500"), checkpoints: { steps: 100_000_000n } };
    const { notices } = await conun.estimate(PRIMES, ["40000000"], options);
    expect(notices.map(({ kind }) => kind)).to.deep.equal(["gas", "segments"]);
  });
});
