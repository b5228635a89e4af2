import { Conun, con } from "@conun/sdk";
import { PROTOCOL_VERSION } from "@conun/sdk/internal";
import { expect } from "chai";
import { pino } from "pino";
import { whenEvents } from "../../test/lib/market.ts";
import { until } from "../../test/lib/until.ts";
import { parseConfig } from "../src/config/load.ts";
import { storageChecks } from "../src/doctor/storage.ts";
import { createWorker } from "../src/node.ts";
import { type OtherRelease, openOtherRelease } from "./lib/other-release.ts";
import { PRIMES, primesUpTo, Stage } from "./lib/stage.ts";

const [ADA, BOB] = [1, 3];
const UPGRADE_HERE = `Upgrade CONUN on this machine: it has protocol ${PROTOCOL_VERSION}`;

describe("a storage service of another release", function () {
  this.timeout(120_000);
  let stage: Stage;
  let storage: OtherRelease;

  before(async () => {
    stage = await Stage.open({}, { fillTimeout: 200, revealFloor: 600 });
    storage = await openOtherRelease(stage.storage.url, PROTOCOL_VERSION);
    for (const owner of [ADA, BOB]) await stage.staff(owner, owner + 1);
  });
  after(async () => {
    await storage?.stop();
    await stage?.close();
  });

  async function start(owner: number, dataDir: string) {
    const lines: string[] = [];
    const worker = await createWorker({
      ...{ rpc: stage.node.url, deployment: stage.deployment, storage: [storage.url] },
      ...{ dataDir, lockDir: stage.folder(), operator: stage.wallet(owner + 1), config: { work: { cores: 1 } } },
      log: pino({ level: "warn" }, { write: (line) => void lines.push(line) }),
    });
    await worker.start();
    return { worker, lines, [Symbol.asyncDispose]: () => worker.stop() };
  }

  it("gets no job from a client, which names the older side", async () => {
    const { node, deployment } = stage;
    await using conun = await Conun.connect({
      rpc: node.url,
      deployment,
      signer: stage.wallet(0),
      storage: storage.url,
    });
    for (const [protocol, advice] of [
      [undefined, `Upgrade CONUN on ${storage.url}: it has protocol 1`],
      [PROTOCOL_VERSION + 1, UPGRADE_HERE],
    ] as const) {
      storage.protocol = protocol;
      const error = await conun.map(PRIMES, ["10"], { budget: con(1) }).catch((thrown) => thrown);
      expect(error.code).to.equal("STORAGE_DENIED");
      expect(error.message).to.include(advice);
    }
  });

  it("fails the doctor's check", async () => {
    storage.protocol = PROTOCOL_VERSION + 1;
    const [check] = storageChecks(parseConfig({}), { storage: [storage.url] }, new AbortController().signal);
    const [{ level, detail }] = await check.run();
    expect(level).to.equal("fail");
    expect(detail).to.include(UPGRADE_HERE);
  });

  it("has a worker reveal what it has claimed, and decline new work", async () => {
    storage.protocol = PROTOCOL_VERSION;
    const post = () => stage.post({ inputs: primesUpTo(100), replicas: 2, commitTimeout: 600, provider: storage.url });
    const claimed = await stage.attach((await post()).jobId);
    const folders = [stage.folder(), stage.folder()];
    for (const [at, owner] of [ADA, BOB].entries()) {
      await using _ = await start(owner, folders[at]);
      await whenEvents(claimed, "ResultCommitted", at + 1);
    }

    storage.protocol = PROTOCOL_VERSION + 1;
    await using ada = await start(ADA, folders[0]);
    await using _ = await start(BOB, folders[1]);
    await stage.pass(201);
    await whenEvents(claimed, "ResultRevealed", 2);
    await until("it logs the mismatch", () => ada.lines.some((line) => line.includes(UPGRADE_HERE)));
    await post();
    const isDeclined = () => ada.worker.status().refusals.some(({ reason }) => reason === "protocol-mismatch");
    await until("it declines the job", isDeclined);
    expect(ada.worker.status().state).to.equal("working");
  });
});
