// docs/start/lab.md on separate machines, with default options, and what happens to a lab during its jobs.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buildContainerProgram } from "@conun/sdk/node";
import { expect } from "chai";
import { describeWithEngines } from "../../network-node/test/lib/network.ts";
import { canMakeLan, type Machine, openLan } from "../lib/lan.ts";
import { until } from "../lib/until.ts";

/** While it waits, its process has the job's name. */
const SCRIPT = `import pathlib, sys, time
job, seconds, number = input().split()
print("looking at", number, file=sys.stderr, flush=True)
pathlib.Path("/proc/self/comm").write_text(job)
time.sleep(int(seconds))
print(job, int(number) ** 2)
`;
const PATIENCE = { seconds: 480 };
/** The same desktops on any machine. */
const DESKTOP = { CONUN_WORK_CORES: "2", CONUN_CONTAINERS_MEMORY_MIB: "16384" };

describeWithEngines("a lab on separate machines", function () {
  this.timeout(600_000);
  this.bail(true);
  const opened = new AsyncDisposableStack();
  let path: string;
  let server: Machine;
  let laptop: Machine;
  let guest: Machine;
  let desktops: Machine[];
  let forDesktops: string;
  let forStudent: string;

  const startServer = () => server.start("conun network start lab --closed --no-index").line(PATIENCE.seconds);
  const invite = async (args) => (await server.run(`conun network invite ${args}`)).out;
  const startWorker = (desktop, args, input) =>
    desktop.start(`conun-worker ${args}`, { input, env: DESKTOP }).line(PATIENCE.seconds);

  function map(machine, name, tasks, seconds) {
    const numbers = Array.from({ length: tasks }, (_, index) => index);
    mkdirSync(join(machine.folder, name));
    for (const number of numbers)
      writeFileSync(join(machine.folder, name, `${number}`), `${name} ${seconds} ${number}\n`);
    const command = machine.start(`conun job map classify.py ${name}/ --native --out ${name}-results --yes`);
    const waiting = { ...PATIENCE, context: () => command.log };
    let code: number | string | undefined;
    void command.ended.then((ending) => {
      code = ending;
    });
    const ended = () => until(`${name} ends`, () => code, waiting);
    return {
      command,
      ended,
      runningOn: () => until(`${name} runs`, () => desktops.find((desktop) => desktop.runs(name)), waiting),
      async succeeds() {
        expect(await ended(), command.log).to.equal(0);
        const results = numbers.map((number) =>
          readFileSync(join(machine.folder, `${name}-results/${number}`), "utf8"),
        );
        expect(results).to.deep.equal(numbers.map((number) => `${name} ${number ** 2}\n`));
      },
    };
  }

  before(async function () {
    if (!canMakeLan()) this.skip();
    path = mkdtempSync(join(tmpdir(), "conun-lan-"));
    [server, laptop, guest, ...desktops] = await openLan(path, ["server", "laptop", "guest", "pc1", "pc2"], opened);
    for (const { folder } of [laptop, guest]) writeFileSync(join(folder, "classify.py"), SCRIPT);
    // The laptops have no internet, and find Python in the cache.
    await buildContainerProgram(join(laptop.folder, "classify.py"), {});
  });
  after(async function () {
    await opened.disposeAsync();
    if (this.test.parent.tests.some((test) => test.isFailed())) process.stdout.write(`The logs are in ${path}.\n`);
    else if (path !== undefined) rmSync(path, { recursive: true, force: true });
  });

  it("gives a first result after seven commands and three pasted invitations", async () => {
    await startServer();
    forDesktops = await invite("desktops --worker --machines 10");
    forStudent = await invite("student");
    expect(forStudent).to.match(/^https:\/\/10\.78\.0\.10:8600\/tls-/);
    await Promise.all(desktops.map((desktop) => startWorker(desktop, "join --containers", forDesktops)));
    await laptop.run("conun login", { input: forStudent });
    await map(laptop, "photos", 3, 0).succeeds();
  });

  it("serves a user who is added during a job", async () => {
    const job = map(laptop, "before", 4, 15);
    await job.runningOn();
    await guest.run("conun login", { input: await invite("guest") });
    await map(guest, "newcomer", 2, 0).succeeds();
    await job.succeeds();
  });

  it("finishes a job whose desktop is switched off", async () => {
    const job = map(laptop, "power-cut", 4, 15);
    const desktop = await job.runningOn();
    await desktop.switchOff();
    await job.succeeds();
    expect((await laptop.run("conun status")).out).to.match(new RegExp(`${desktop.name} +off`));
    await desktop.switchOn();
    await startWorker(desktop, "start");
  });

  it("finishes a job while the server restarts", async () => {
    const job = map(laptop, "restart", 4, 15);
    await job.runningOn();
    await server.switchOff();
    await until("the tasks end without it", () => !desktops.some((desktop) => desktop.runs("restart")), PATIENCE);
    await server.switchOn();
    await startServer();
    await job.succeeds();
  });

  it("ends a revoked user's tasks, and serves the others", async () => {
    const endless = map(guest, "endless", 1, 9999);
    await endless.runningOn();
    const job = map(laptop, "other", 2, 5);
    await server.run("conun network revoke guest");
    expect(await endless.ended()).not.to.equal(0);
    expect(endless.command.log).to.contain("revoked");
    await until("its tasks have ended", () => !desktops.some((desktop) => desktop.runs("endless")), PATIENCE);
    await job.succeeds();
  });

  it("keeps its invitations when the server gets another address", async () => {
    const moved = (text) => text.replaceAll("10.78.0.10", "10.78.0.99");
    for (const machine of [server, ...desktops]) await machine.switchOff();
    const settings = join(server.folder, "lab/server/member.toml");
    writeFileSync(settings, moved(readFileSync(settings, "utf8")));
    await server.switchOn("10.78.0.99");
    await startServer();
    for (const desktop of desktops) await desktop.switchOn();
    await Promise.all(desktops.map((desktop) => startWorker(desktop, "join --containers", moved(forDesktops))));
    await laptop.run("conun login", { input: moved(forStudent) });
    await map(laptop, "moved", 2, 0).succeeds();
    expect((await server.run("conun status")).out.match(/^\s*pc\S+/gm)).to.have.length(2);
  });
});
