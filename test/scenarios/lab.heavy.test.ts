// The commands of docs/start/lab.md on a real validator, with containers, and the output that the manual shows for a lab.
// lab-upkeep.heavy.test.ts has the slow cases.
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { hasBrowser, launch } from "../../app/test/lib/chromium.ts";
import { describeWithEngines } from "../../network-node/test/lib/network.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { program } from "../../vm/test/lib/programs.ts";
import { PageMachine } from "../../worker-node/test/lib/page-process.ts";
import { type Computer, documentedCommand, type Lab, startLab } from "../lib/lab.ts";
import { backUp, restoreOnEmptyDisk } from "../lib/lab-backup.ts";
import { testImage } from "../lib/podman.ts";
import { type Program, startCommand } from "../lib/process.ts";
import { type Examples, expectShown, stepOf } from "../lib/shown.ts";
import { startPython, succeeded } from "../lib/snakemake.ts";
import { until } from "../lib/until.ts";

const MARKET = /\bCON\b|\b(gas|stake|chain|bond|refund)/;
const LAB = "docs/start/lab.md";
const CLOSED = "docs/operate/closed-network.md";
const CONTAINERS = "docs/operate/containers.md";
const MAINTENANCE = "docs/operate/network-maintenance.md";
const MONITORING = "docs/operate/monitoring.md";

const OK = program(
  `(data (i32.const 64) "ok") (func (export "_start") (call $write (i32.const 1) (i32.const 64) (i32.const 2)))`,
);
const PREPARED = `import { Conun } from ${JSON.stringify(at("sdk/src/node/index.ts"))};
await using conun = await Conun.connect();
const job = await conun.submit(await conun.prepare("ok.wasm", [""], { budget: 10n ** 18n }));
for await (const result of job.results({ final: false })) console.log((await job.guarantee()).isPrivate && "private", result.text());
`;

describeWithEngines("a lab that follows its page of the manual", () => {
  const START = documentedCommand("conun network start");
  const INVITE_MACHINES = documentedCommand("conun network invite desktops");
  const INVITE_USER = documentedCommand("conun network invite student");
  const JOIN = documentedCommand("conun-worker join");
  const LOGIN = documentedCommand("conun login");
  const MAP = documentedCommand("conun job map");
  const machine = hostname().split(".")[0];
  let lab: Lab;
  let laptop: Computer;
  let worker: Program;
  let forMachines: string;
  let forStudent: string;
  let image: string;

  function expectOn(page: string, beginning: string, printed: string, more: Examples = {}): void {
    const { port } = new URL(lab.url);
    expectShown(stepOf(page, beginning), printed, {
      "/home/admin": lab.server.folder,
      "port 8600 of 10.0.0.5": `port ${port} of 127.0.0.1`,
      "10.0.0.5:8600": `127.0.0.1:${port}`,
      pc1: new RegExp(`\\b${RegExp.escape(machine)}(?=[ .])`, "g"),
      ...more,
    });
  }

  /** Runs a page's command until it prints what the page shows, because a worker reports its state with a delay. */
  async function untilShown(computer: Computer, page: string, line: string, more?: Examples): Promise<void> {
    let difference = "";
    const isShown = async (): Promise<boolean> => {
      const command = computer.start(line);
      await command.ended;
      try {
        expectOn(page, line, command.out, more);
        return true;
      } catch (error) {
        difference = String(error);
        return false;
      }
    };
    await until(`the output of ${line}`, isShown, { context: () => difference });
  }

  /** The page's job, with a small image in place of Python's. */
  async function countBytes(computer, flags = "") {
    mkdirSync(join(computer.folder, "texts"));
    writeFileSync(join(computer.folder, "texts", "cat"), "meow");
    const line = `${MAP.replace("count.py", "").replace("--native", `--image ${image}`)} ${flags} -- wc -c`;
    const { out, log } = await computer.run(line);
    const results = join(computer.folder, /1 of 1 in (\S+)/.exec(out)[1]);
    const file = readdirSync(results).find((name) => name.startsWith("cat"));
    expect(readFileSync(join(results, file), "utf8").trim()).to.equal("4");
    return log + out;
  }

  before(async () => {
    lab = await startLab(START);
    laptop = lab.computer("laptop");
    image = await testImage(lab.computer("image").folder);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  it("gets a first result without an address, a wallet or a pool's number, for a user who is newer than the worker", async () => {
    expectOn(LAB, "conun network start", lab.validator.out);
    const machines = await lab.server.run(INVITE_MACHINES);
    expectOn(LAB, INVITE_MACHINES, machines.out + machines.log);
    forMachines = machines.out;
    worker = await lab.desktop("desktop", forMachines, { line: JOIN, env: { CONUN_WORK_CORES: "2" } });
    const joined = worker.log.replace(/^\{.*\n/gm, "");
    expectOn(LAB, "conun-worker join", joined);
    const student = await lab.server.run(INVITE_USER);
    expectOn(LAB, INVITE_USER, student.out + student.log);
    forStudent = student.out;
    const login = await laptop.run(LOGIN, { input: forStudent });
    expectOn(LAB, LOGIN, login.log + login.out);
    await untilShown(lab.server, LAB, "conun status");
    const job = await countBytes(laptop);
    expect(job).to.contain("for pool lab").and.contain("readable only by the job's user");
    expect(job).to.contain("no result, because the lab's machines are trusted").and.not.contain("were not checked");
    expect(job).to.match(/may differ .* last digits of floating-point results/);
    // Rows, sentences and warnings. The other lines stand for the progress bar, and depend on the machine's speed.
    expect(job.match(/^(.* {2}|[A-Z]|warning)/gm).length, job).to.be.at.most(10);
    const shown = [lab.validator.out, lab.validator.log, joined, login.log, login.out, job].join("\n");
    expect(shown).not.to.match(MARKET);
    expect(shown).not.to.match(/\b(wallet|gas|stake|password|USD|pool 1|0x[\da-f]{40})\b/i);
  });

  it("speaks of machines and thread-hours, and of CON and the chain only with --verbose", async () => {
    const said = async (computer, line) => {
      const command = computer.start(line, { input: "1" });
      await command.ended;
      const text = command.log + command.out;
      expect(text, line).not.to.match(MARKET);
      return text;
    };
    const finished = async () => /^0x\w+(?= .* done )/m.exec(await said(laptop, "conun job list"))?.[0];
    const job = await until("the first job is done", finished);
    const desktop = lab.computer("desktop");
    await untilShown(lab.server, LAB, "conun network usage", {
      "0.0003031": /(?<=^student .* never +)\S+/gm,
    });
    await untilShown(desktop, MONITORING, "conun-worker status", { "process 31289": /process \d+/g });
    await untilShown(desktop, MONITORING, "conun-worker why");
    await untilShown(lab.server, MAINTENANCE, "conun network status", {
      "ZZ 60 0 1.17.12 0.39.0": /ZZ +\d+ +0 +\S+ +\S+/g,
    });
    expect(await said(laptop, `conun job describe ${job}`)).to.match(/used +less than 0.01 thread-hours/);
    expect(await said(laptop, `conun job explain ${job} 0`)).to.match(new RegExp(`machine +${machine}`));
    for (const [computer, line, plain, detail] of [
      [desktop, "conun-worker status", /containers +on/, /stake +.* CON/],
      [desktop, "conun-worker doctor", /account: ready/, /contracts: market at 0x/],
    ]) {
      const text = await said(computer, line);
      expect(text).to.match(new RegExp(plain));
      if (line === "conun-worker doctor") for (const page of [MONITORING, CONTAINERS]) expectOn(page, line, text);
      expect((await computer.run(`${line} --verbose`)).out).to.match(detail);
    }
    expect(await said(laptop, `conun job get ${job} --revealed --out unchecked`)).to.match(/checked +no result/);
    expect(await said(desktop, "conun-worker pause 1s")).to.contain("Tasks are paused");
    const described = JSON.parse((await laptop.run(`conun job describe ${job} --output json`)).out);
    expect(described).to.include.keys("spent", "guarantee");

    await lab.server.run("conun network quota student --compute 0.02h");
    const refusal = await said(laptop, `conun job map --image ${image} --lines - -- cat`);
    expect(refusal).to.match(/QUOTA_EXCEEDED: A task may use 4 thread-hours, .* your quota/);
    await lab.server.run("conun network quota student --compute 5000h");
    expect(await said(laptop, "conun network usage")).to.match(/student +active +\d +[\d,]+ of 5,000 /);
  });

  it("serves the administrator on the server without an invitation, and can be started again", async () => {
    const again = await lab.server.run(START);
    expect(again.out).to.contain("already running").and.not.contain("/invite/");
    expect(await countBytes(lab.server, "--private")).to.contain(`only you and ${machine} can read it`);
  });

  it("gives a machine stake and gas, and has it follow the chain, only for the first job of the market", async () => {
    const status = async () =>
      JSON.parse((await lab.computer("desktop").run("conun-worker status --output json")).out).status;
    const before = await status();
    expect([before.owner, before.account.gas, before.stakesOnDemand]).to.deep.equal([undefined, "0", true]);
    expect(worker.log).not.to.contain("following the market");
    writeFileSync(join(laptop.folder, "prepared.mjs"), PREPARED);
    writeFileSync(join(laptop.folder, "ok.wasm"), OK);
    const place = { name: "prepared", folder: laptop.folder, env: { ...laptop.env, HOME: laptop.folder } };
    const script = startCommand(process.execPath, ["--conditions=conun-source", "prepared.mjs"], place);
    expect(await script.ended, script.log).to.equal(0);
    // The scheduler does not take a prepared job, and every member can read the market's public ones.
    expect(script.out).to.equal("private ok\n");
    expect(worker.log).to.contain("following the market");
    await until("the stake is reported", async () => (await status()).account.allottedUnits !== "0");
  });

  it("trusts its machines until the administrator undoes that, which a repeated start respects", async () => {
    expect(lab.validator.out).to.match(/machines +trusted/);
    await lab.server.run("conun network trust --undo");
    const again = await lab.server.run(START);
    expect(again.out).to.match(/machines +not declared trusted/);
    expect(again.log).to.contain("conun network trust");
    await lab.server.run("conun network trust");
    expect((await laptop.run("conun status")).out).to.contain("machines are trusted");
  });

  it("shows the administrator machines, jobs, logs and thread-hours by name in the web app", async function () {
    if (!hasBrowser) return this.skip();
    await using browser = await launch();
    const page = await browser.newPage({ ignoreHTTPSErrors: true, serviceWorkers: "block", locale: "en-US" });
    page.setDefaultTimeout(300_000);
    await page.goto(/https:\S+\/invite\/[\w-]+/.exec(lab.validator.out)?.[0] ?? "");
    await page.getByRole("table", { name: "Machines" }).getByText(machine, { exact: true }).waitFor();
    await page.getByRole("row", { name: /^student ~ (< )?0\.\d+ / }).waitFor();
    const firstJob = page.getByRole("listitem").filter({ hasText: "student" }).last();
    await firstJob.getByRole("button", { name: "Logs" }).click();
    await page.getByText(`${machine} · succeeded`).waitFor();
  });

  it("runs a Python map, and the dependent calls of an executor as one job", async () => {
    const args = ["-m", "unittest", "discover", at("python/tests"), "network_lab.py"];
    const { log } = await succeeded(startPython(laptop, laptop.folder, args));
    expect(log).to.contain("Ran 2 tests");
    expect(log)
      .to.match(/conun: 9 results .*, using .* thread-hours/)
      .and.not.match(MARKET);
  });

  it("keeps a user's key, and knows the pool by its name", async () => {
    const key = () => readFileSync(join(laptop.env.CONUN_CONFIG_DIR, "wallet.json"), "utf8");
    const before = key();
    await laptop.run(LOGIN, { input: forStudent });
    expect(await laptop.refused(LOGIN, { input: forMachines })).to.contain("is for machines");
    expect(key()).to.equal(before);
    expect((await laptop.run("conun network usage")).out)
      .to.contain("student")
      .and.not.contain("desktops");
    expect(await laptop.refused(`conun pool remove lab ${machine}`)).to.contain("Only the network's administrator");
  });

  it("lets the administrator drain a machine and stop a user's job, whose command says so", async () => {
    const waiting = laptop.start(`conun job map --image ${image} --lines - -- sleep 3000`, { input: "1" });
    const job = await until("the job", () => /job (0x[\da-f]{8})/.exec(waiting.log)?.[1]);
    await until("its task runs", async () => /^machine /m.test((await laptop.run(`conun job explain ${job} 0`)).out));
    expectOn(CLOSED, "conun network drain", (await lab.server.run(`conun network drain ${machine}`)).out);
    const stopped = await lab.server.run(`conun job cancel ${job} --now --yes --output json`);
    expect(JSON.parse(stopped.out)).to.include({ user: "student", running: 0 });
    expect(await waiting.ended).not.to.equal(0);
    expect(waiting.log, waiting.log).to.contain("cancelled by the network's administrator");
    const status = (await laptop.run("conun status")).out;
    expect(status).to.contain("draining");
    expect(waiting.log + status).not.to.match(MARKET);
  });

  // The server then remembers that invitation, so its later job commands are the student's.
  it("reports all users on the server, also with a user's invitation", async () => {
    const usage = await lab.server.run("conun network usage", { env: { CONUN_NETWORK: forStudent.trim() } });
    expect(usage.out).to.match(/admin +active +1 .*desktops +active, for 10 machines.*student +active /s);
  });

  it("prints what the manual shows for a user's invitation, quota and revocation", async () => {
    for (const name of ["invite", "quota", "usage", "revoke"]) {
      const { command } = stepOf(CLOSED, `conun network ${name}`);
      const { out, log } = await lab.server.run(command);
      expectOn(CLOSED, command, out + log);
    }
  });

  it("prints what the manual shows for allowing containers and offering a folder", async () => {
    const { folder } = lab.computer("genomes");
    writeFileSync(join(folder, "genome.fa"), "");
    for (const name of ["allow", "mount"]) {
      const { command } = stepOf(CONTAINERS, `conun-worker containers ${name}`);
      const { out, log } = await lab.computer("desktop").run(command.replace("/nfs/genomes", folder));
      expectOn(CONTAINERS, command, log + out, { "/nfs/genomes": folder });
    }
  });

  it("takes a machine through its page, where refused invitations leave it able to try again", async () => {
    await using opened = new AsyncDisposableStack();
    const pc = new PageMachine(lab.computer("pc").folder);
    opened.defer(() => pc.switchOff());
    const [{ ownerUrl }, invitation] = await Promise.all([pc.click(), lab.invite("pcs --machines 1")]);
    await lab.server.run("conun network quota desktops --machines 1");
    const config = join(pc.home, "worker.toml");
    const secretOf = (line) => line.trim().split("/").pop();
    for (const [line, code] of [
      [invitation.replace(/\/invite\/.*/, ""), "INVITATION_REFUSED"],
      [invitation.replace("/invite/", "/invte/"), "NETWORK_UNREACHABLE"],
      [`${invitation}0`, "INVITATION_REFUSED"],
      [forMachines, "QUOTA_EXCEEDED"],
    ]) {
      expect(await pc.refuses({ act: "join", line, withMachine: true }), line).to.equal(code);
      const view = await pc.view();
      expect(view.step).to.include({ name: "begin", maySit: true });
      expect(JSON.stringify(view)).not.to.contain(secretOf(line));
      expect(existsSync(config)).to.equal(false);
    }

    await pc.does({ act: "join", line: `echo ${invitation} | ${JOIN}`, withMachine: true });
    const step = await pc.at("run");
    expect(step).to.deep.include({ running: true, withMachine: true, lab: { host: new URL(invitation).host } });
    const settings = readFileSync(config, "utf8");
    expect(settings).to.contain('mode = "auto"').and.not.contain("[containers]").and.not.contain(secretOf(invitation));
    const ownSecret = /\/invite\/(\w+)/.exec(settings)[1];
    const unit = readFileSync(join(pc.home, ".config/systemd/user/conun-worker.service"), "utf8");
    expect(JSON.stringify([step, await pc.report(), unit])).not.to.contain(ownSecret);
    if (!hasBrowser) return;
    const page = await opened.use(await launch()).newPage({ locale: "en-US" });
    page.setDefaultTimeout(300_000);
    await page.goto(ownerUrl);
    await page.getByText("This machine has joined the lab at").waitFor();
    expect(await page.locator("main").textContent()).not.to.match(/wallet|stake|price|earn|CON\b/i);
    await page.getByText("Tasks finished today").waitFor();
    await page.getByLabel("Hours").fill("22:00-07:00");
    await page.getByRole("button", { name: "Save" }).click();
    await page.getByText("The settings are saved.", { exact: true }).waitFor();
    expect(readFileSync(config, "utf8")).to.equal(settings.replace("[run]\n", '[run]\nhours = [ "22:00-07:00" ]\n'));
    await page.getByRole("button", { name: "Pause" }).click();
    await page.getByText("The worker is paused").waitFor();
    await page.getByRole("button", { name: "Turn off" }).click();
    await page.getByText("The worker is off").waitFor();
  });

  it("refuses one machine too many, but not a repeated join, and ends a machine that is removed", async () => {
    await lab.server.run("conun network quota desktops --machines 1");
    const spare = lab.computer("spare");
    expect(await spare.refused(JOIN, { input: forMachines })).to.contain("1 of 1 have joined");
    expect(existsSync(join(spare.env.CONUN_CONFIG_DIR, "worker.toml"))).to.equal(false);
    expect((await lab.computer("desktop").run(JOIN, { input: forMachines })).out).to.contain("already running");
    await lab.server.run(`conun pool remove lab ${machine}`);
    await worker.ended;
    expect(worker.log).to.contain("INVITATION_REFUSED");
  });

  it("is restored from its default backup onto an empty disk, with the first job's results", async () => {
    const job = [...(await laptop.run("conun job list")).out.matchAll(/^0x\w+(?= .* done )/gm)].at(-1)[0];
    await backUp(lab);
    const { server, admit } = await restoreOnEmptyDisk(lab);
    await server.run(`${admit} --yes`);
    await laptop.run(`conun job get ${job} --out restored`);
    const file = readdirSync(join(laptop.folder, "restored")).find((name) => name.startsWith("cat"));
    expect(readFileSync(join(laptop.folder, "restored", file), "utf8").trim()).to.equal("4");
  });
});
