// The commands of docs/start/earn.md and docs/operate/public-fleet.md on real validators. The PC reaches its coordinator
// through a forward proxy, and nginx with the shipped configuration.
import { X509Certificate } from "node:crypto";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { con } from "@conun/sdk";
import { pinOfKey } from "@conun/sdk/internal/node";
import { createKeystore } from "@conun/sdk/node";
import { expect } from "chai";
import { describeWithEngines, membersHere } from "../../network-node/test/lib/network.ts";
import { itWithNginx, startNginx } from "../../pay-node/test/lib/nginx.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { readNodeRecord } from "../../worker-node/src/fleet/public/node-record.ts";
import { publicSection } from "../../worker-node/test/lib/public-nodes.ts";
import { startProxy } from "../lib/http-proxy.ts";
import { Computer } from "../lib/lab.ts";
import { expectShown, stepOf } from "../lib/shown.ts";
import { until } from "../lib/until.ts";
import { volume } from "../lib/volume.ts";

const PRIMES = at("examples", "primes", "primes.wasm");
const PASSWORD = "correct horse battery staple";
const TASKS = 6;

const EXAMPLE_URL = "https://fleet.example.org";
const PAYOUTS = stepOf("docs/operate/public-fleet.md", "conun-worker stake payouts");
const START = stepOf("docs/operate/public-fleet.md", "conun-worker start");
const FLEET = stepOf("docs/operate/public-fleet.md", "conun-worker fleet");
const WORKER_EARNINGS = stepOf("docs/start/first-worker.md", "conun-worker earnings");
const JOIN = stepOf("docs/start/earn.md", "conun-worker join");
const EARNINGS = stepOf("docs/start/earn.md", "conun-worker earnings");
const SPEND = stepOf("docs/start/earn.md", "echo 1000 | conun job run");

describeWithEngines("a stranger's PC in a public fleet", function () {
  this.timeout(600_000);
  const opened = new AsyncDisposableStack();
  after(() => opened.disposeAsync());

  itWithNginx("joins without a wallet, computes, is killed, returns, is paid, and pays for its own job", async () => {
    const folder = mkdtempSync(join(tmpdir(), "conun-earn-"));
    opened.defer(() => rmSync(folder, { recursive: true, force: true }));
    const server = new Computer(join(folder, "server"), opened);
    const pc = new Computer(join(folder, "pc"), opened);
    const section = await publicSection();
    const { tls } = opened.use(await startNginx({ fleet: section.url }));
    const proxy = opened.adopt(await startProxy(), (started) => started.stop());
    const pin = pinOfKey(new X509Certificate(tls.ca).publicKey.export({ type: "spki", format: "der" }));
    const url = `https://fleet.test:${tls.port}/tls-${pin}`;
    const joinLine = `${JOIN.command.replace(EXAMPLE_URL, url)} --always`;
    const examples = {
      [EXAMPLE_URL]: url,
      "https://node.example.org": /http:\/\/127\.0\.0\.1:\d+/g,
      "/home/mina/.config/conun": pc.env.CONUN_CONFIG_DIR,
    };

    writeFileSync(join(server.folder, "password"), PASSWORD, { mode: 0o600 });
    const env = { CONUN_NETWORK: "open", CONUN_PASSWORD_FILE: "password", CONUN_PUBLIC_PORT: `${section.port}` };
    const operate = (line: string, input?: string) => server.run(line, { env, input });
    const validators = await membersHere(volume(1, 4));
    await operate(`conun network new open --here ${validators.length} --port ${validators[0].port}`);
    const network = server.start("conun network start open --workers 0 --no-index");
    for (const file of ["wallet.json", "keystores/operator.json"]) {
      await createKeystore(join(server.env.CONUN_CONFIG_DIR, file), [async () => PASSWORD], { scryptN: 2 });
    }
    await network.line(300);
    await operate("conun wallet fund");
    await operate("conun-worker stake setup 1000 --wallet-password-file password --yes");
    const payouts = await operate(`${PAYOUTS.command} --wallet-password-file password --yes`);
    expectShown(PAYOUTS, payouts.log + payouts.out);
    const coordinator = server.start(START.command.replace(EXAMPLE_URL, url), { env });
    await coordinator.line();
    expectShown(START, coordinator.out, examples);

    const atHome = { env: { HTTPS_PROXY: proxy.url } };
    let node = pc.start(joinLine, atHome);
    const record = () => readNodeRecord(join(pc.env.CONUN_DATA_DIR, "worker"));
    const waitFor = (what: string, ask: () => boolean) =>
      until(what, ask, { seconds: 600, context: () => node.log + coordinator.log });
    // A high fee stands in for minutes of computing.
    const computeJob = async (first: number) => {
      await waitFor("the node is ready", () => node.log.includes("It is accepting tasks."));
      const before = record().statement.tasks;
      const lines = Array.from({ length: TASKS }, (_, i) => first + i).join("\n");
      await operate(`conun job map ${PRIMES} --lines - --task-fee 0.05 --batch-size ${TASKS} --no-wait --yes`, lines);
      await waitFor("the node has computed", () => record().statement.tasks > before);
    };
    await computeJob(1000);
    // No user can be detected here, so the test adds --always.
    const idle = { "4 of its cores, while nobody uses it": /\d+ of its cores, even while it is in use \(.*\)/g };
    expectShown(JOIN, node.out + node.log, { ...examples, ...idle });
    const { address } = record();
    await node.end("SIGKILL");
    node = pc.start(joinLine, atHome);
    await computeJob(2000);
    expect(node.out).to.contain(address);
    await waitFor("the node is paid", () => record().statement.pending === "0" && record().statement.due === "0");

    const { earned, heldBack, paid, tasks } = record().statement;
    expect(Number(earned) / Number(con("0.05")) / tasks, "its part of the fee").to.be.within(0.75, 0.86);
    expect(BigInt(heldBack) + BigInt(paid)).to.equal(BigInt(earned));
    expect(node.log)
      .to.contain("keeps 15 %")
      .and.match(/This fleet|this machine would earn/);
    const { out } = await pc.run(EARNINGS.command, atHome);
    expectShown(EARNINGS, out, { ...examples, "tasks 2": new RegExp(`tasks +${tasks}`, "g") });
    expect(out).to.match(/earned +0\.\d+ CON\n +held back +0\.\d+ CON.*\n.*\n +paid +0\.\d+ CON/);
    const counts = { "2": /(?<=^0x\w+ +)\d+/gm, "2 checks passed": /\d+ checks? passed/g };
    expectShown(FLEET, (await operate(FLEET.command)).out, counts);
    const earnings = await operate(WORKER_EARNINGS.command);
    expectShown(WORKER_EARNINGS, earnings.out, { "with 1 batch": /with \d+ batch(?:es)?/g });
    const spend = /conun job run PROGRAM .*/.exec(out)[0];
    const job = await pc.run(`${spend.replace("PROGRAM", PRIMES)} --input - --yes`, { input: "1000" });
    expectShown(SPEND, job.log + job.out);
    expect(job.out).to.equal("168\n");
    for (const file of ["wallet.json", "login.json"]) {
      expect(existsSync(join(pc.env.CONUN_CONFIG_DIR, file)), file).to.equal(false);
    }
  });
});
