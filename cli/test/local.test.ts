import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, mkdtemp, open, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { con } from "@conun/sdk";
import { Conun } from "@conun/sdk/node";
import { getHubInfo, tokenContract } from "@conun/sdk/pay";
import { expect } from "chai";
import { scriptOf } from "../../test/lib/command.ts";
import { TEST_DEV } from "../../test/lib/dev-network.ts";
import { mixer, picky } from "../../test/lib/programs.ts";
import { conun, type Ended } from "./lib/cli.ts";
import { jobCommands, NOBODY_TAKES, PRIMES } from "./lib/job-commands.ts";

const MAIN = scriptOf("cli/src/main.ts");
const NODE = ["--conditions=conun-source", MAIN];
/** Accounts that hold nothing at first. */
const FUNDED = [`0x${"11".repeat(20)}`, `0x${"12".repeat(20)}`] as const;

describe("job commands on a local network", function () {
  this.timeout(120_000);
  let folder = "";
  let dev: ChildProcess;
  let network: { rpc: string; storage: string; hub: string; gateway: string; app?: string; dollar: `0x${string}` };
  const path = (...parts: string[]) => join(folder, ...parts);
  const env = () => ({ CONUN_CONFIG_DIR: path("config"), CONUN_DATA_DIR: path("data"), TMPDIR: path("tmp") });
  const start = (...argv: string[]) =>
    spawn(process.execPath, [...NODE, ...argv], {
      env: { ...process.env, ...env() },
      stdio: ["ignore", "pipe", "pipe"],
    });
  const command = (...argv: string[]): Promise<Ended> => conun(argv, env());
  const { json, lines, map } = jobCommands(command, path);

  before(async () => {
    folder = await mkdtemp(join(tmpdir(), "conun-cli-local-"));
    await mkdir(path("tmp"));
    dev = start(...TEST_DEV, "--workers", "2", "--fund", FUNDED[0], "--fund", FUNDED[1], "--output", "json");
    const [line] = (await once(createInterface({ input: dev.stdout as NodeJS.ReadableStream }), "line")) as [string];
    network = JSON.parse(line);
  });

  after(async () => {
    if (dev.exitCode === null) {
      dev.kill("SIGINT");
      await once(dev, "exit");
    }
    const left = await readdir(path("tmp"));
    const definition = await readFile(path("data", "local-network.json")).catch(() => undefined);
    await rm(folder, { recursive: true, force: true });
    expect(dev.exitCode).to.equal(0);
    expect(left).to.deep.equal([]);
    expect(definition).to.equal(undefined);
  });

  it("dev --fund gives CON, and coins for gas", async () => {
    process.env.CONUN_DATA_DIR = path("data");
    await using found = await Conun.connect({ network: "local" }).finally(() => delete process.env.CONUN_DATA_DIR);
    for (const account of FUNDED) {
      expect(await found.balance(account)).to.equal(con("10000"));
      expect(await found.client.provider.getBalance(account)).to.equal(con("10"));
      expect((await tokenContract(found.client, network.dollar).read("balanceOf", [account]))[0]).to.equal(10n ** 10n);
    }
  });

  it("dev runs a hub and a gateway, and names them to commands and to the web app", async () => {
    const { hub, gateway, app } = network;
    const named = JSON.parse(await readFile(path("data", "local-network.json"), "utf8")).local.pay;
    expect(named).to.deep.equal({ hub, gateway });
    expect((await getHubInfo({ hub })).tokens.map(({ address }) => address)).to.include(network.dollar);
    expect(await (await fetch(gateway)).text()).to.include("primes");
    if (app !== undefined) expect(await (await fetch(`${app}networks.json`)).text()).to.include(JSON.stringify(named));
  });

  it("a new wallet gets CON and coins at once, and wallet fund gives them to anybody", async () => {
    await writeFile(path("password"), "a long password of a test", { mode: 0o600 });
    const wallet = ["--wallet", path("newcomer.json"), "--password-file", path("password")];
    const holds = async () => (await json("wallet", "show", ...wallet)).value;
    const { value: made, stderr } = await json("wallet", "new", ...wallet);
    expect(stderr).to.include("gave it 10000 CON");
    expect(await holds()).to.include({ con: con("10000").toString(), gas: con("10").toString() });
    expect((await command("wallet", "fund", "--dry-run", ...wallet)).stdout).to.include(`${made.address} would get`);
    await json("wallet", "fund", String(made.address));
    expect(await holds()).to.include({ con: con("20000").toString(), gas: con("20").toString() });
    expect((await command("wallet", "fund", "0x12")).code).to.equal(2);
  });

  it("run prints what the program wrote, and nothing else", async () => {
    await writeFile(path("input"), "1000000");
    const { code, stdout, stderr } = await command("job", "run", PRIMES, "--input", path("input"), "--yes");
    expect(stdout, stderr).to.equal("78498\n");
    expect(code).to.equal(0);
  });

  it("run reads what was redirected to it", async () => {
    await writeFile(path("input"), "1000");
    const input = await open(path("input"));
    const child = spawn(process.execPath, [...NODE, "job", "run", PRIMES, "--yes"], {
      env: { ...process.env, ...env() },
      stdio: [input.fd, "pipe", "pipe"],
    });
    const said = ["", ""];
    for (const [index, stream] of [child.stdout, child.stderr].entries()) {
      stream?.on("data", (chunk: Buffer) => {
        said[index] += chunk.toString();
      });
    }
    const [code] = (await once(child, "close")) as [number];
    await input.close();
    expect(said[0], said[1]).to.equal("168\n");
    expect(code).to.equal(0);
  });

  it("interrupted before it is posted: exit 130, nothing is posted and no folder is made", async () => {
    const jobs = async () => ((await json("job", "list", "--all")).value.jobs as unknown[]).length;
    const before = await jobs();
    await writeFile(path("mixer.wasm"), mixer);
    const endless = [path("mixer.wasm"), "--lines", await lines("~".repeat(16))];
    const child = start("job", "map", ...endless, "--yes", "--out", path("early"));
    let said = "";
    child.stderr?.on("data", (chunk: Buffer) => {
      said += chunk.toString();
      if (/task 0 is slow: .* at most 1,099,511,626,751 steps/.test(said) && !child.killed) child.kill("SIGINT");
    });
    const [code] = (await once(child, "exit")) as [number];
    expect(code).to.equal(130);
    expect(said).to.match(/INTERRUPTED: Interrupted before the job was posted; nothing was spent\./);
    expect(await jobs()).to.equal(before);
    expect(await readdir(folder)).to.not.include("early");
  });

  it("map gives back a folder that mirrors its inputs, with an index; a task that failed has no file", async () => {
    const names = ["=1+1.txt", "file2.txt", "file10.txt", "sub/서울.txt", "Thumbs.db"];
    for (const [index, name] of names.entries()) {
      await mkdir(dirname(path("in", name)), { recursive: true });
      await writeFile(path("in", name), index === 2 ? "x" : name);
    }
    await writeFile(path("picky.wasm"), picky);
    const options = [path("in"), "--yes", "--out", path("mirror")];
    const { code, value, stderr } = await json("job", "map", path("picky.wasm"), ...options, "--final");
    expect(code, stderr).to.equal(1);
    expect(value).to.include({ ok: false, tasks: 4, written: 4 });
    expect(stderr).to.match(/task 2 ended with exit code 3 locally; it wrote to standard error:[\s\S]*no x, please/);
    expect(stderr).to.match(/Task 2 \(file10\.txt\) ended with exit code 3/);
    const written = (await readdir(path("mirror"), { recursive: true })).sort();
    const record = [".conun-results", ".conun-results/record.jsonl"];
    expect(written).to.deep.equal([...record, "=1+1.txt", "file2.txt", "index.csv", "sub", "sub/서울.txt"]);
    expect(await readFile(path("mirror", "sub", "서울.txt"), "utf8")).to.equal("sub/서울.txt");
    const index = await readFile(path("mirror", "index.csv"), "utf8");
    expect(index).to.match(
      /^\uFEFFinput,output,exit code,steps,cost\n("?)'=1\+1\.txt\1,\1'=1\+1\.txt\1,0,\d+,0\.\d+\nfile2.*\nfile10\.txt,,3,/,
    );
    const costs = index
      .trimEnd()
      .split("\n")
      .slice(1)
      .map((line) => con(line.split(",").at(-1) as string));
    const spent = BigInt(value.spent as string);
    expect(Number(spent - costs.reduce((sum, cost) => sum + cost))).to.be.within(0, 4);

    const again = await json("job", "get", value.jobId, "--out", path("mirror-again"));
    expect((await readdir(path("mirror-again"), { recursive: true })).sort()).to.deep.equal(written);
    expect(again.stderr).to.include("file10.txt");
    await writeFile(path("mirror", "file10.txt"), "made by hand");
    const full = await command("job", "map", path("picky.wasm"), ...options);
    expect(full.stderr).to.match(/OUTPUT_EXISTS/);
    const explained = await command("job", "explain", value.jobId, "2", "--replay");
    expect(explained.stdout).to.match(
      /local run +exit code 3[\s\S]*published result +matches the local run[\s\S]*no x, please/,
    );

    await rm(path("mirror", "file10.txt"));
    await writeFile(path("in", "file10.txt"), "mended");
    await writeFile(path("in", "file2.txt"), "changed");
    const rerun = await json("job", "map", path("picky.wasm"), ...options);
    expect(rerun.value, rerun.stderr).to.include({ ok: true, tasks: 4, written: 4, reused: 2 });
    expect(await readFile(path("mirror", "file2.txt"), "utf8")).to.equal("changed");
    const same = await json("job", "map", path("picky.wasm"), ...options);
    expect(same.value, same.stderr).to.include({ ok: true, posted: false, reused: 4 });
  });

  it("map --inputs writes a file called by its number for each task, refunds the rest, and leaves the job explained", async () => {
    const files = { "file10.txt": "10", "file2.txt": "1000", "sub/file.txt": "2", ".DS_Store": "x" };
    for (const [name, content] of Object.entries(files)) {
      await mkdir(dirname(path("numbered", name)), { recursive: true });
      await writeFile(path("numbered", name), content);
    }
    const options = ["--inputs", path("numbered"), "--budget", "1", "--yes", "--final", "--out", path("out")];
    const { code, value } = await json("job", "map", PRIMES, ...options);
    expect(code).to.equal(0);
    expect((await readdir(path("out"))).sort()).to.deep.equal([".conun-results", "0.out", "1.out"]);
    expect(value).to.include({ ok: true, tasks: 2, written: 2, missing: 0 });
    expect(BigInt(value.spent as string) + BigInt(value.refunded as string)).to.equal(con("1"));
    expect(await readFile(path("out", "0.out"), "utf8")).to.equal("4\n");
    expect(await readFile(path("out", "1.out"), "utf8")).to.equal("168\n");

    const described = await json("job", "describe", value.jobId);
    expect(described.value).to.deep.include({ closed: true, spent: value.spent });
    expect(described.value.spec).to.deep.include({ taskCount: 2, replicas: 1, budget: con("1").toString() });
    expect((described.value.spec as { challengeWindow: number }).challengeWindow).to.be.at.most(11);
    const age = Date.now() / 1000 - (described.value.postedTime as number);
    expect(age).to.be.within(-10, 120);
    const listed = await json("job", "list");
    const jobs = listed.value.jobs as { jobId: string }[];
    const mine = { closed: true, tasks: 2, budget: con("1").toString(), spent: value.spent, refunded: value.refunded };
    expect(jobs.find(({ jobId }) => jobId === value.jobId)).to.deep.include(mine);
    expect(listed.value).to.deep.include({ source: "chain", lag: { blocks: 0, seconds: 0 } });
    const newest = (await command("job", "list", "--limit", "1")).stdout;
    expect(newest).to.match(new RegExp(`^${value.jobId.slice(0, 10)} +primes\\.wasm +done `, "m"));
    expect(jobs.find(({ jobId }) => jobId === value.jobId)).to.include({ program: "primes.wasm" });
    await rm(path("data", "jobs", `${value.jobId}.record.json`)); // as if it was posted elsewhere
    const { programId } = described.value.spec as { programId: string };
    const [elsewhere] = (await json("job", "list", "--limit", "1")).value.jobs as unknown[];
    expect(elsewhere).to.include({ name: "primes.wasm", program: programId.slice(0, 10) });
    expect(described.value.name).to.equal("primes.wasm");
    expect(newest).to.match(/From the chain's events up to block \d+\. No subgraph is named\.\nOlder jobs/);
    const text = (await command("job", "describe", value.jobId)).stdout;
    expect(text).to.match(/posted +20\d\d-\d\d-\d\dT\d\d:\d\d:\d\dZ, in block \d+\n[\s\S]*closed[\s\S]*settled +1\/1/);
    expect(text).to.match(/verified by +fraud proofs, resolver 0x/);
    const explained = await json("job", "explain", value.jobId, "1");
    expect(explained.value).to.include({ ok: true, task: 1, stage: "settled" });
    const again = await json("job", "get", value.jobId, "--out", path("out"));
    expect(again.value).to.include({ ok: true, written: 2, spent: value.spent, refunded: value.refunded });
    const unsigned = await json("job", "get", value.jobId, "--out", path("again"), "--no-settle");
    expect(unsigned.value).to.include({ ok: true, written: 2 }).and.not.to.have.property("spent");
  });

  it("a budget below one batch: exit 4; out of patience: exit 5, then cancel refunds", async () => {
    const small = await command("job", "map", PRIMES, "--lines", await lines("10"), "--budget", "0.000000001", "--yes");
    expect(small.stderr).to.match(/BUDGET_TOO_SMALL/);
    expect(small.stderr).to.match(/Give 0\.0*\d{1,4} CON: .*the unspent part is refunded/);
    expect(small.code).to.equal(4);
    const { value } = await map(...NOBODY_TAKES, "--budget", "1", "--no-wait");
    const late = await command("job", "get", value.jobId, "--timeout", "1", "--out", path("late"));
    expect(late.stderr)
      .to.match(/TIMED_OUT/)
      .and.include(`job get ${value.jobId} --out`);
    expect(late.code).to.equal(5);
    const dry = await json("job", "cancel", value.jobId, "--dry-run");
    expect(dry.value).to.include({ closed: false, refunded: con("1").toString(), reserved: "0" });
    const cancelled = await json("job", "cancel", value.jobId, "--yes");
    expect(cancelled.value).to.include({ ok: true, refunded: con("1").toString(), running: 0 });
    const again = await json("job", "cancel", value.jobId);
    expect(again.value).to.include({ ok: true, alreadyClosed: true, refunded: "0" });
    const got = await command("job", "get", value.jobId, "--out", path("late"));
    expect(got.stderr).to.match(/NO_MATCH.*cancelled/);
    expect(got.code).to.equal(3);
  });

  it("ctrl-C detaches: exit 130, says how to come back, and the job goes on", async () => {
    const child = start(
      "job",
      "map",
      PRIMES,
      "--lines",
      await lines("10"),
      ...NOBODY_TAKES,
      "--yes",
      "--out",
      path("left"),
    );
    let said = "";
    child.stderr?.on("data", (chunk: Buffer) => {
      said += chunk.toString();
      if (/0\/1 results in/.test(said) && !child.killed) child.kill("SIGINT");
    });
    const [code] = (await once(child, "exit")) as [number];
    expect(code).to.equal(130);
    const id = /Detached from job (0x[0-9a-f]{64})/.exec(said)?.[1] ?? "";
    expect(said).to.include(`conun job get ${id.slice(0, 10)} --out`);
    expect((await json("job", "describe", id)).value).to.include({ closed: false });
  });

  it("the SDK finds the network by its name, as the README shows", async () => {
    const before = process.env.CONUN_DATA_DIR;
    process.env.CONUN_DATA_DIR = path("data");
    try {
      await using found = await Conun.connect({ network: "local" });
      const job = await found.map(PRIMES, ["1000", "1000000", "10000000"], { budget: con("5") });
      const texts: string[] = [];
      for await (const result of job.results()) texts[result.index] = result.text();
      const { spent, refunded } = await job.settle();
      expect(texts).to.deep.equal(["168\n", "78498\n", "664579\n"]);
      expect(spent + refunded).to.equal(con("5"));
    } finally {
      if (before === undefined) delete process.env.CONUN_DATA_DIR;
      else process.env.CONUN_DATA_DIR = before;
    }
  });

  it("a second local network has the name until it ends, here because its chain was killed", async function () {
    if (process.platform !== "linux") this.skip(); // /proc tells which process the chain is
    const named = async () => JSON.parse(await readFile(path("data", "local-network.json"), "utf8")).local.rpc[0];
    const second = start("dev", "--port", "0", "--storage-port", "0", "--workers", "0", "--output", "json");
    let said = "";
    second.stderr?.on("data", (chunk: Buffer) => {
      said += chunk.toString();
    });
    const [line] = (await once(createInterface({ input: second.stdout as NodeJS.ReadableStream }), "line")) as [string];
    expect(await named()).to.equal(JSON.parse(line).rpc);
    const ended = once(second, "close");
    process.kill(await childNamed("anvil", second.pid), "SIGKILL");
    expect((await ended)[0]).to.equal(1);
    expect(said).to.match(/^starting a local network[\s\S]*"local" now refers to this network[\s\S]*CHAIN_ENDED/);
    expect(await named()).to.equal(network.rpc);
  });

  it("a storage service that is not there: exit 8", async () => {
    const gone = ["--rpc", network.rpc, "--storage", "http://127.0.0.1:9"];
    const ended = await command("job", "map", PRIMES, "--lines", await lines("10"), "--yes", ...gone);
    expect(ended.stderr).to.match(/STORAGE_/);
    expect(ended.code).to.equal(8);
  });
});

/** The process of a name that another one started. */
async function childNamed(name: string, parent = 0): Promise<number> {
  const children = (await readFile(`/proc/${parent}/task/${parent}/children`, "utf8")).split(" ").filter(Boolean);
  for (const pid of children) {
    if ((await readFile(`/proc/${pid}/comm`, "utf8")).trim() === name) return Number(pid);
  }
  throw new Error(`${parent} has started no ${name}.`);
}
