import { randomBytes } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { con } from "@conun/sdk";
import { httpStorage } from "@conun/sdk/storage";
import { expect } from "chai";
import { FundedGroup } from "../../storage-node/test/funded-group.ts";
import { mixed, mixer, mixerInput, readMixed } from "../../test/lib/programs.ts";
import { openWire } from "../../test/lib/proxy.ts";
import { until } from "../../test/lib/until.ts";
import { createWorker } from "../src/node.ts";
import { readDatabase } from "../src/store/database.ts";

const QUOTA = 10 * 2 ** 20;
/** How a CID begins, in a transaction's data. Of a worker's transactions, only a reveal has one. */
const REVEAL = Buffer.from("bafkrei").toString("hex");

describe("outputs that a flood deletes between their receipt and their reveal", function () {
  this.timeout(120_000);
  const opened = new AsyncDisposableStack();
  after(() => opened.disposeAsync());

  it("are uploaded again by their worker", async () => {
    const site = opened.adopt(new FundedGroup(), (one) => one.stop());
    const [member] = await site.start(1, { quotaBytes: QUOTA, group: { isOpenNetwork: () => true } });
    const { operator } = await site.worker(1, member);
    const wire = opened.adopt(await openWire(site.bench.anvil.url, { text: REVEAL, ms: 1_500 }), (one) => one.stop());
    const dataDir = mkdtempSync(join(tmpdir(), "conun-evicted-"));
    opened.defer(() => rmSync(dataDir, { recursive: true, force: true }));
    const config = { log: { level: "silent" }, run: { mode: "always" }, work: { cores: 1 } };
    const { deployment } = site.bench;
    const settings = { rpc: wire.url, deployment, operator: operator.signer, dataDir, lockDir: dataDir, config };
    const worker = opened.adopt(await createWorker(settings), (one) => one.stop());
    await worker.start();
    const conun = await site.requester(member);
    const job = await conun.map(mixer, [mixerInput(10, 1)], { budget: con("1"), auditRate: 0 });
    const mine = () => site.bench.anvil.request("evm_mine");
    await until("the reveal is on its way", async () => (await mine().then(() => wire.seen(REVEAL))) > 0);

    await site.bench.anvil.request("evm_setAutomine", false);
    site.passInStorage(3_700);
    const stranger = httpStorage({ url: member.url });
    for (let i = 0; i < 36; i++) await stranger.put(randomBytes(QUOTA / 32));
    using journal = readDatabase(join(dataDir, "worker.db"));
    const [cid] = `${journal.prepare("SELECT hint FROM commitment").get().hint}`.split(" ");
    expect(await member.client.has(cid)).to.equal(false);
    await site.bench.anvil.request("evm_setAutomine", true);
    const attempt = async () => (await mine().then(() => job.state())).batches.get(0n).assignments[0];
    await until("the reveal with its receipt", async () => (await attempt()).delivered);

    await until("the outputs are back", () => member.client.has(cid), { seconds: 30 });
    expect(readMixed((await job.resultsOf(0n))[0].output)).to.equal(mixed(10, 1));
  });
});
