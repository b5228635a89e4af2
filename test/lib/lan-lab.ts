// The lab of docs/start/lab.md on separate machines, with default options.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buildContainerProgram } from "@conun/sdk/node";
import { expect } from "chai";
import { describeWithEngines } from "../../network-node/test/lib/network.ts";
import { canMakeLan, type Machine, openLan } from "./lan.ts";
import { until } from "./until.ts";

/** While it waits, its process has the job's name. */
const SCRIPT = `import pathlib, sys, time
job, seconds, number = input().split()
print("looking at", number, file=sys.stderr, flush=True)
pathlib.Path("/proc/self/comm").write_text(job)
time.sleep(int(seconds))
print(job, int(number) ** 2)
`;
export const PATIENCE = { seconds: 480 };
/** The same desktops on any machine. */
const DESKTOP = { CONUN_WORK_CORES: "2", CONUN_CONTAINERS_MEMORY_MIB: "16384" };

export const startServer = (server: Machine) =>
  server.start("conun network start lab --closed --no-index").line(PATIENCE.seconds);
export const invite = async (server: Machine, args: string) => (await server.run(`conun network invite ${args}`)).out;
export const startWorker = (desktop: Machine, args: string, input?: string) =>
  desktop.start(`conun-worker ${args}`, { input, env: DESKTOP }).line(PATIENCE.seconds);

export function map(machine, name, tasks, seconds) {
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
    runningOn: (desktops: Machine[]) =>
      until(`${name} runs`, () => desktops.find((desktop) => desktop.runs(name)), waiting),
    async succeeds() {
      expect(await ended(), command.log).to.equal(0);
      const results = numbers.map((number) => readFileSync(join(machine.folder, `${name}-results/${number}`), "utf8"));
      expect(results).to.deep.equal(numbers.map((number) => `${name} ${number ** 2}\n`));
    },
  };
}

interface LanLab {
  readonly server: Machine;
  /** The student's computer, logged in. */
  readonly laptop: Machine;
  /** A computer without an invitation. */
  readonly guest: Machine;
  readonly desktops: Machine[];
  readonly forDesktops: string;
  readonly forStudent: string;
}

async function setUp(path: string, opened: AsyncDisposableStack): Promise<LanLab> {
  const [server, laptop, guest, ...desktops] = await openLan(path, ["server", "laptop", "guest", "pc1", "pc2"], opened);
  for (const { folder } of [laptop, guest]) writeFileSync(join(folder, "classify.py"), SCRIPT);
  // The laptops have no internet, and find Python in the cache.
  await buildContainerProgram(join(laptop.folder, "classify.py"), {});
  await startServer(server);
  const forDesktops = await invite(server, "desktops --worker --machines 10");
  const forStudent = await invite(server, "student");
  await Promise.all(desktops.map((desktop) => startWorker(desktop, "join --containers", forDesktops)));
  await laptop.run("conun login", { input: forStudent });
  return { server, laptop, guest, desktops, forDesktops, forStudent };
}

/** Runs consecutive tests in one such lab, and keeps its logs if one fails. */
export function describeLanLab(title: string, tests: (lab: () => LanLab) => void): void {
  describeWithEngines(title, function () {
    this.timeout(600_000);
    this.bail(true);
    const opened = new AsyncDisposableStack();
    let path: string;
    let lab: LanLab;

    before(async function () {
      if (!canMakeLan()) this.skip();
      path = mkdtempSync(join(tmpdir(), "conun-lan-"));
      lab = await setUp(path, opened);
    });
    after(async function () {
      await opened.disposeAsync();
      if (path === undefined) return;
      const hasFailed = lab === undefined || this.test.parent.tests.some((test) => test.isFailed());
      if (hasFailed) process.stdout.write(`The logs are in ${path}.\n`);
      else rmSync(path, { recursive: true, force: true });
    });
    tests(() => lab);
  });
}
