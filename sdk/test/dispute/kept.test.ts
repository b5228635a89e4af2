import { expect } from "chai";
import {
  type Address,
  type Client,
  challenge,
  concedeGame,
  getJobSpec,
  settle,
  storageSource,
} from "../../src/index.ts";
import { httpStorage } from "../../src/storage/http/http-storage.ts";
import { parseManifestUri } from "../../src/storage/manifest-uri.ts";
import { chainLookup } from "../../src/storage/service/assignments.ts";
import { Bench } from "../storage/helpers.ts";
import { CLOCKS, GameStage } from "./lib/stage.ts";

const DAY = 86_400;
const RETENTION = 7 * DAY;
const TOKEN = "secret";

describe("disputes: storage keeps a job that is settled late", function () {
  this.timeout(90_000);
  const bench = new Bench();
  let stage: GameStage;
  let watcher: Client;

  before(async () => {
    stage = await GameStage.start();
    watcher = await stage.client(3);
  });
  after(async () => {
    await bench.clean();
    await stage.stop();
  });

  /** A job that was to be settled in a day, with a game about its result; and a storage whose time goes by when it is told. */
  async function contested() {
    const begun = await stage.now();
    const chain = { isUp: true };
    let now = begun;
    const service = await bench.service({
      token: TOKEN,
      retention: { maxSeconds: RETENTION },
      now: () => now * 1000,
      assignments: chainLookup(async () => {
        if (!chain.isUp) throw new Error("no node answers");
        return watcher;
      }),
    });
    const storage = httpStorage({ url: service.url, token: TOKEN });
    const { ref, spec } = await stage.reveal({ tasks: [{ turns: 3, value: 1 }], storage, withheld: true });
    const { jobId } = ref;
    const { cid: manifest } = parseManifestUri((await getJobSpec(watcher, { jobId })).hint);
    const { chainId, deployment } = watcher;
    const job = { jobId, chainId, market: deployment.market, manifest, taskCount: 1, batchSize: 1, outputBytes: 64 };
    await storage.expectOutputs({ ...job, ends: begun + DAY, until: begun + 31 * DAY });
    await challenge(watcher, { ...ref, spec, position: 0n });
    return {
      chain,
      async settle(): Promise<void> {
        await concedeGame(watcher, { game: { ...ref, position: 0n, challenger: watcher.address as Address }, spec });
        await stage.pass(2 * CLOCKS.window);
        await settle(watcher, { spec, batches: [0n] });
      },
      /** Whether a player that begins anew on that day has program and inputs. */
      async isKeptOn(day: number): Promise<boolean> {
        while (now < begun + day * DAY) {
          now += DAY;
          await service.collect();
        }
        if (!(await storage.has(manifest))) return false;
        const { inputs } = await storageSource(watcher, { storage, providers: [] }).job(jobId);
        return (await inputs.tasks(0, 1)).length === 1;
      },
    };
  }

  it("for as long as a game runs, and for the retention after its settlement", async () => {
    const job = await contested();
    expect(await job.isKeptOn(40)).to.equal(true);
    await job.settle();
    expect([await job.isKeptOn(47), await job.isKeptOn(49)]).to.deep.equal([true, false]);
  });

  it("by 90 days at most, also where the chain did not answer at first", async () => {
    const job = await contested();
    job.chain.isUp = false;
    expect(await job.isKeptOn(5)).to.equal(true);
    job.chain.isUp = true;
    expect([await job.isKeptOn(98), await job.isKeptOn(99)]).to.deep.equal([true, false]);
  });

  it("and no longer than the retention one that is settled in time", async () => {
    const job = await contested();
    await job.settle();
    expect([await job.isKeptOn(8), await job.isKeptOn(9)]).to.deep.equal([true, false]);
  });
});
