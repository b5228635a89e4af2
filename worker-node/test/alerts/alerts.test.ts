import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { pino } from "pino";
import { Alerts } from "../../src/alerts/alerts.ts";
import { AlertOutbox } from "../../src/alerts/outbox.ts";
import { parseConfig } from "../../src/config/load.ts";
import type { WorkerStatus } from "../../src/services/status/worker-status.ts";
import { word } from "../lib/samples.ts";
import { statusOf } from "../lib/status.ts";
import { until } from "../lib/wait.ts";

const SECRET = "T0PS3CRET";

describe("alerts", function () {
  this.timeout(20_000);
  let server: Server;
  let folder: string;
  let answer = 200;
  const got: { readonly text: string; readonly content: string }[] = [];
  const logged: string[] = [];
  const log = pino({ level: "trace" }, { write: (line: string) => void logged.push(line) });

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "conun-alerts-"));
    server = createServer(async (request, response) => {
      let body = "";
      for await (const part of request) body += part;
      if (answer === 200) got.push(JSON.parse(body));
      response.writeHead(answer).end();
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
  });
  after(() => {
    server.close();
    server.closeAllConnections();
    rmSync(folder, { recursive: true, force: true });
  });
  beforeEach(() => {
    answer = 200;
    got.length = 0;
    logged.length = 0;
  });

  const webhook = () => `http://127.0.0.1:${(server.address() as AddressInfo).port}/${SECRET}?key=${SECRET}`;
  const command = (file: string, code = 0) => [
    ...[process.execPath, "-e"],
    `process.stdin.pipe(require("fs").createWriteStream(process.argv[1])).on("finish", () => process.exit(${code}))`,
    join(folder, file),
  ];
  const alertsOf = (dataDir: string, status: () => WorkerStatus | undefined, alerts: object) =>
    new Alerts({ config: parseConfig({ alerts }), dataDir, log, status });

  it("reach webhook and command, once, also over a restart; and the last one when the worker stops", async () => {
    const { account } = statusOf();
    const poor = () => statusOf({ account: { ...account, gas: "5" } });
    const dataDir = join(folder, "state");
    const first = alertsOf(dataDir, poor, { webhook: webhook(), command: command("mail") });
    await first.start();
    await until("the alert", () => got[0]);
    expect(got[0]?.text).to.match(/^CONUN on .+: The operator cannot pay for transactions\. /);
    expect(got[0]?.content).to.equal(got[0]?.text);
    const mail = () => (existsSync(join(folder, "mail")) && readFileSync(join(folder, "mail"), "utf8")) || undefined;
    expect(await until("the mail", mail)).to.equal(`${got[0]?.text}\n`);
    await first.stop(poor(), undefined);
    const second = alertsOf(dataDir, poor, { webhook: webhook() });
    await second.start();
    const late = { job: word(1), batch: "1", status: "committed", why: "reveal", at: undefined, bond: undefined };
    await second.stop(statusOf({ commitments: [late] }), undefined);
    expect(got.map(({ text }) => text.replace(/^.*?: /, "").slice(0, 19))).to.deep.equal([
      "The operator cannot",
      "The worker stopped.",
    ]);
  });

  it("are kept where nobody takes them, and say nothing of the address", async () => {
    answer = 500;
    const dataDir = join(folder, "failing");
    const status = () => statusOf({ fleet: { joinCode: undefined, seats: [] } });
    const failing = alertsOf(dataDir, status, { webhook: webhook(), command: command("lost", 3) });
    await failing.start();
    await failing.stop(status(), undefined);
    expect(got).to.have.length(0);
    expect(logged.join("")).to.include("status 500").and.to.include("ended with 3");
    answer = 200;
    const again = alertsOf(dataDir, () => undefined, { webhook: webhook() });
    await again.start();
    await until("the alert", () => got[0]);
    await again.stop(undefined, undefined);
    expect(got[0]?.text).to.match(/The fleet coordinator stopped\.$/);
    expect(logged.join("")).not.to.include(SECRET);
    expect(readFileSync(join(dataDir, "alerts.json"), "utf8")).not.to.include(SECRET);
  });

  it("are bounded, and the newest stay", async () => {
    const { alerts } = parseConfig({ alerts: { command: ["no-such-program-anywhere"] } });
    const outbox = new AlertOutbox(alerts, log, []);
    for (let i = 0; i < 60; i++) outbox.add(`${i}`);
    await outbox.send(new AbortController().signal);
    expect(outbox.letters).to.have.length(50);
    expect(outbox.letters.at(-1)?.text).to.equal("59");
    expect(logged.join("")).to.include("cannot be run (ENOENT)");
  });
});
