// A PC owner's way, from the ZIP file alone: docs/start/windows.md. The public fleet's network runs on Linux.
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { createKeystore } from "@conun/sdk/node";
import { expect } from "chai";
import { zipSync } from "fflate";
import { membersHere } from "../../network-node/test/lib/network.ts";
import { writeSums } from "../../scripts/release/sums.ts";
import { readNodeRecord } from "../../worker-node/src/fleet/public/node-record.ts";
import { VERSION } from "../../worker-node/src/version.ts";
import { publicSection } from "../../worker-node/test/lib/public-nodes.ts";
import { Computer } from "../lib/lab.ts";
import { until } from "../lib/until.ts";
import { openPage } from "./lib/page.ts";
import { busyTask, CONFIG, cpuMsOf, DATA, startPc, untilNoProcess } from "./lib/pc.ts";
import { DOWNLOAD, WORKER } from "./lib/release.ts";
import { writeWalk } from "./lib/walk.ts";
import type { Wine } from "./lib/wine.ts";

const PASSWORD = "correct horse battery staple";
const PROGRAMS = "C:\\users\\ada\\AppData\\Local\\Programs";
const INSTALLED = `${PROGRAMS}\\CONUN\\conun-worker.exe`;
const SHORTCUT = "C:\\users\\ada\\AppData\\Roaming\\Microsoft\\Windows\\Start Menu\\Programs\\CONUN.lnk";
const KEY = "Software\\Microsoft\\Windows\\CurrentVersion";
/** A later version whose number is as long as this one's. */
const NEXT = VERSION.replace(/^\d/, "9");

describe("the download for Windows", function () {
  this.timeout(400_000);
  this.bail(true);
  const opened = new AsyncDisposableStack();
  let wine: Wine;
  let operate: (line: string, input?: string) => Promise<unknown>;
  let url: string;
  let original: Buffer;
  const record = () => readNodeRecord(wine.path(`${DATA}\\worker`));
  const log = () => readFileSync(wine.path(`${DATA}\\service.log`), "utf8");
  const waitFor = (what, ask) => until(what, ask, { seconds: 240, context: log });
  const versionNow = async () => (await wine.run([INSTALLED, "--version"])).out.trim();
  const isRunning = async () =>
    JSON.parse((await wine.run([INSTALLED, "service", "status", "--output", "json"])).out).services[0].running;
  /** A high fee stands in for minutes of computing. */
  const post = (lines) =>
    operate(
      `conun job map walk.c --no-checkpoints --lines - --task-fee 0.05 --batch-size ${lines.length} --no-wait --yes`,
      lines.join("\n"),
    );
  /** After a node has given a task back, the coordinator computes without it for a while. */
  async function computeSome() {
    const before = record().statement.tasks;
    await waitFor("the node has computed", async () => {
      await post([1, 2, 3, 4, 5, 6].map((index) => (Date.now() % 100_000) + index));
      await sleep(5000);
      return record().statement.tasks > before;
    });
  }
  /** The program with one text in the place of another. */
  function changed(text, other) {
    const program = Buffer.from(original);
    expect(program.includes(text), text).to.equal(true);
    for (let found = program.indexOf(text); found >= 0; found = program.indexOf(text)) program.write(other, found);
    return program;
  }

  async function startFleet() {
    const folder = mkdtempSync(join(tmpdir(), "conun-fleet-"));
    opened.defer(() => rmSync(folder, { recursive: true, force: true }));
    writeWalk(folder);
    const server = new Computer(folder, opened);
    const section = await publicSection();
    url = section.url;
    writeFileSync(join(folder, "password"), PASSWORD, { mode: 0o600 });
    const env = { CONUN_NETWORK: "open", CONUN_PASSWORD_FILE: "password", CONUN_PUBLIC_PORT: `${section.port}` };
    operate = (line, input) => server.run(line, { env, input });
    await operate(`conun network new open --here 1 --port ${(await membersHere(1))[0].port}`);
    const network = server.start("conun network start open --workers 0 --no-index");
    for (const file of ["wallet.json", "keystores/operator.json"]) {
      await createKeystore(join(server.env.CONUN_CONFIG_DIR, file), [async () => PASSWORD], { scryptN: 2 });
    }
    await network.line(300);
    await operate("conun wallet fund");
    for (const what of ["setup", "payouts"]) {
      await operate(`conun-worker stake ${what} 1000 --wallet-password-file password --yes`);
    }
    await server.start(`conun-worker start --public ${url}`, { env }).line();
  }

  before(async () => {
    [wine] = await Promise.all([startPc().then((started) => opened.use(started)), startFleet()]);
    original = readFileSync(wine.path(WORKER));
    // The tests themselves load this machine, and cannot wait three minutes for it to count as idle.
    mkdirSync(wine.path(CONFIG), { recursive: true });
    writeFileSync(wine.path(`${CONFIG}\\worker.toml`), "[run]\r\nidle_minutes = 0.1\r\nmax_other_load = 1\r\n", {
      mode: 0o600,
    });
  });
  after(() => opened.disposeAsync());

  it("opens the page at a double click, where a pasted URL joins and installs it", async () => {
    await using page = await openPage(wine, `"${WORKER}"`);
    await page.act({ act: "join", line: url, withMachine: true, acceptsTerms: true });
    expect((await page.view()).step).to.include({ running: true, withMachine: true });
    expect(await wine.probe("registryText", `${KEY}\\Run`, "conun-worker")).to.equal(`"${INSTALLED}" service run`);
    expect(readFileSync(wine.path(SHORTCUT)).includes(Buffer.from("conun-worker.exe"))).to.equal(true);
  });

  it("computes without the download, and pauses for input", async () => {
    rmSync(wine.path(DOWNLOAD), { recursive: true });
    await waitFor("the node is ready", () => log().includes("It is accepting tasks."));
    await post([1, 2, 3].map((index) => 4_000_000_000 + index));
    const task = await busyTask(wine, log);
    await wine.probe("moveMouse");
    await sleep(1000);
    const before = await cpuMsOf(wine, task);
    await sleep(1500);
    expect([before > 0, await cpuMsOf(wine, task)]).to.deep.equal([true, before]);
    await computeSome();
  });

  it("is started again when it is killed, and at the login after a power cut, and is paid", async () => {
    const { address } = record();
    const holder = wine.path(`${DATA}\\worker\\seat.lock.pid`);
    const killed = readFileSync(holder, "utf8");
    await wine.probe("kill", Number(killed));
    await waitFor("another process runs", () => readFileSync(holder, "utf8") !== killed);

    await wine.switchOff();
    const off = log().length;
    await wine.logIn();
    await waitFor("the node is ready", () => log().slice(off).includes("It is accepting tasks."));
    await computeSome();
    await waitFor("the node is paid", () => record().statement.paid !== "0");
    const { out } = await wine.run([INSTALLED, "earnings"]);
    expect(out)
      .to.include(address)
      .and.match(/paid +0\.\d+ CON/);
  });

  it("closes the window that Explorer opens for it at login, and leaves no process if its first one is killed", async () => {
    await wine.run([INSTALLED, "service", "stop"]);
    await untilNoProcess(wine);
    expect((await wine.run([INSTALLED, "status"])).out).to.include("Start it with: conun-worker service start");
    const off = log().length;
    const pid = await wine.probe("doubleClick", await wine.probe("registryText", `${KEY}\\Run`, "conun-worker"));
    await waitFor("the node is ready", () => log().slice(off).includes("It is accepting tasks."));
    const all = await wine.probe("processes");
    expect(
      all.filter((one) => [one.pid, one.parent].includes(pid)).map(({ name }) => name),
      "no conhost.exe",
    ).to.deep.equal(["conun-worker.exe"]);
    await wine.probe("kill", all.find(({ parent }) => parent === pid).pid);
    await untilNoProcess(wine);
    await wine.run([INSTALLED, "service", "start"]);
  });

  it("is updated by a double click on a newer download, and can go back", async () => {
    const download = "C:\\users\\ada\\Downloads\\conun-worker (2).exe";
    writeFileSync(wine.path(download), changed(`"${VERSION}"`, `"${NEXT}"`));
    await (await openPage(wine, `"${download}"`))[Symbol.asyncDispose]();
    expect([await versionNow(), await isRunning()]).to.deep.equal([NEXT, true]);
    await wine.run([download, "update", "--back"]);
    expect([await versionNow(), await isRunning()]).to.deep.equal([VERSION, true]);
  });

  it("keeps its version if the ZIP file of an update has a worker that does not start", async () => {
    const folder = "C:\\users\\ada\\Downloads\\next";
    mkdirSync(wine.path(folder));
    const broken = changed('option("--until-closed"', 'option("--until-broken"');
    writeFileSync(wine.path(`${folder}\\conun.zip`), zipSync({ "conun-worker.exe": broken }, { level: 0 }));
    writeSums(wine.path(folder));
    const update = wine.start([INSTALLED, "update", `${folder}\\conun.zip`]);
    expect(await update.ended).not.to.equal(0);
    expect(update.log).to.include("is back and works");
    expect(readFileSync(wine.path(INSTALLED)).equals(original)).to.equal(true);
  });

  it("is removed by its entry in Settings, also with an open page and an invalid configuration, and keeps the keys", async () => {
    const line = await wine.probe("registryText", `${KEY}\\Uninstall\\CONUN`, "UninstallString");
    expect(line).to.equal(`"${INSTALLED}" uninstall`);
    await openPage(wine, `"${INSTALLED}"`);
    appendFileSync(wine.path(`${CONFIG}\\worker.toml`), "a mistake");
    expect((await wine.run([INSTALLED, "uninstall"])).out).to.include("CONUN is removed");
    await untilNoProcess(wine);
    await wine.switchOff();
    await wine.logIn();
    // Unlike Windows, Wine does not run this entry at a login.
    await wine.probe("doubleClick", await wine.probe("registryText", `${KEY}\\RunOnce`, "CONUN"));
    await until("its files are gone", () => readdirSync(wine.path(PROGRAMS)).length === 0, { seconds: 20 });
    expect(await wine.processes()).to.deep.equal([]);
    expect(await wine.probe("registryText", `${KEY}\\Uninstall\\CONUN`, "DisplayName")).to.equal(undefined);
    expect(await wine.probe("registryText", `${KEY}\\Run`, "conun-worker")).to.equal(undefined);
    expect([SHORTCUT, record().wallet].map((file) => existsSync(wine.path(file)))).to.deep.equal([false, true]);
  });
});
