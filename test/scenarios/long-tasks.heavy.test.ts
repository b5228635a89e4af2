// Tasks with checkpoints, as a user of the command sees them.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { Conun, con, type Hex, type LongRun, type LongRunState } from "@conun/sdk";
import { conunPaths, filePassword, writeKeystore } from "@conun/sdk/node";
import { compileProgram, inputRegion, pin, Runner } from "@conun/vm";
import { expect } from "chai";
import { program } from "../../vm/test/lib/programs.ts";
import { forProofs } from "../lib/dispute/stage.ts";
import { blocksOf } from "../lib/documents.ts";
import { start } from "../lib/process.ts";
import { mixer, mixerInput, readMixed } from "../lib/programs.ts";
import { describeScenarios } from "../lib/scenario.ts";
import { StorageProcess } from "../lib/storage.ts";
import { until } from "../lib/until.ts";
import { PASSWORD_FILE, type WorkerProcess } from "../lib/worker.ts";

const WALK = blocksOf("docs/guides/long-tasks.md").find(({ info }) => info === "c")?.code as string;
/** The least length that the state allows. */
const SHORTEST = ["--segment-steps", "1"];
const QUICK = ["--window", "1", "--audit-rate", "0", "--yes"];

/** Computes for 7 x 10^9 steps or more, fills 300 MiB of memory, and never ends. With an input, it fills at once. */
const GROWING = program(`(func (export "_start") (local $turn i64)
  (if (i32.eqz (call $read (i32.const 64) (i32.const 1))) (then (loop $again
    (local.set $turn (i64.add (local.get $turn) (i64.const 1)))
    (br_if $again (i64.ne (local.get $turn) (i64.const 1000000000))))))
  (drop (memory.grow (i32.const 4800)))
  (memory.fill (i32.const 65536) (i32.const 7) (i32.const 314572800))
  (loop $ever (br $ever)))`);

/** What the mixer writes when nothing interrupts it. */
function mixedWhole(turns: number, value: number): string {
  const [region, limits] = [
    inputRegion({ stdin: mixerInput(turns, value) }),
    { steps: 2n ** 39n, pages: 2, outputBytes: 8 },
  ];
  return readMixed(new Runner().run(compileProgram(pin(mixer).module), region, limits).output);
}

describeScenarios("long tasks", con("1"), (stage) => {
  let relay: StorageProcess;
  let ada: WorkerProcess;
  let user: string;
  let commands = 0;
  const path = (name: string): string => join(stage().market.folder, name);
  const file = (name: string, content: string | Uint8Array): string => {
    mkdirSync(dirname(path(name)), { recursive: true });
    writeFileSync(path(name), content);
    return path(name);
  };
  function onlyOutput(folder: string): Buffer {
    const names = readdirSync(path(folder)).filter((name) => name !== "index.csv");
    expect(names).to.have.length(1);
    return readFileSync(path(`${folder}/${names[0]}`));
  }
  const balance = () => stage().requester.balance(user);

  function conun(args: readonly string[], storage = relay.url) {
    const { market } = stage();
    const network = ["--rpc", market.node.url, "--deployment", path("deployment.json"), "--storage", storage];
    const wallet = ["--wallet", path("user.json"), "--password-file", path(PASSWORD_FILE)];
    const place = {
      name: `conun-${++commands}`,
      folder: market.folder,
      env: { XDG_CACHE_HOME: dirname(conunPaths().cache) },
    };
    return start("cli/src/main.ts", [...args, ...network, ...wallet], place);
  }

  async function ended(command: ReturnType<typeof conun>, code = 0) {
    expect(await command.ended, command.out + command.log).to.equal(code);
    return command;
  }
  const json = async (args: readonly string[], storage?: string) =>
    JSON.parse((await ended(conun([...args, "--output", "json"], storage))).out);
  const jobIn = (command: ReturnType<typeof conun>): Promise<Hex> =>
    until("the job's id", () => /^job (0x\w{64})$/m.exec(command.log)?.[1], {
      context: () => command.log,
      seconds: 240,
    });

  /** The run as somebody without a key reads it. */
  async function runOf(jobId: Hex, storage = relay.url): Promise<LongRun> {
    const { market } = stage();
    const reader = await Conun.connect({ rpc: market.node.url, deployment: market.deployment, storage });
    market.defer(() => reader.close());
    return (await reader.attach(jobId)).longRun();
  }
  const when = (
    run: LongRun,
    what: string,
    holds: (state: LongRunState) => boolean,
    seconds = 120,
  ): Promise<LongRunState> => until(what, () => run.state().then((state) => holds(state) && state), { seconds });
  async function pass(seconds: number): Promise<void> {
    await stage().market.request("evm_increaseTime", seconds);
    await stage().market.request("evm_mine");
  }

  before(async () => {
    const { market } = stage();
    const chain = [
      "--rpc",
      market.node.url,
      "--deployment",
      file("deployment.json", JSON.stringify(market.deployment)),
    ];
    relay = new StorageProcess(market.folder, "relay", ["--relay", ...chain]);
    market.defer(() => relay.stop());
    [[ada]] = await Promise.all([market.staff(forProofs("ada")), relay.start()]);
    const account = await market.account();
    user = account.address;
    await market.give(user, con("100"));
    writeFileSync(path(PASSWORD_FILE), market.password, { mode: 0o600 });
    await writeKeystore(path("user.json"), account.privateKey, [filePassword(path(PASSWORD_FILE))], { scryptN: 4096 });
  });

  it("a task gives the same bytes after 100 segments, without its requester and its first worker", async function () {
    this.timeout(900_000);
    const { market } = stage();
    const [turns, before] = [1_850_000_000, await balance()];
    const task = [file("mixer.wasm", mixer), "--input", file("mixer.in", mixerInput(turns, 0x5eed))];
    const command = conun(["job", "run", ...task, "--budget", "5", "--segment-steps", "160000000", ...QUICK]);
    const jobId = await jobIn(command);
    await command.end("SIGKILL");
    expect(command.log).to.match(/per hour of a task.*buys about.*continues the tasks while this machine is off/s);

    const run = await runOf(jobId);
    await when(run, "five segments", ({ segments }) => segments >= 5);
    await ada.kill();
    const { run: described } = await json(["job", "describe", jobId]);
    expect(described).to.include({ status: "running" });
    expect(Number(described.spent)).to.be.above(0);
    expect((await json(["job", "list"])).jobs[0]).to.include({ jobId, state: "running" });
    expect(await run.job.resultsOf(0n).catch((error) => error)).to.include({ code: "TASK_CONTINUES" });
    await pass(3_600); // whatever it held is given up
    [ada] = await market.staff(forProofs("bob"));
    const { segments } = await when(run, "the end", ({ status }) => status === "finished", 600);
    expect(segments).to.be.at.least(100);

    const { spent, refunded } = await json(["job", "get", jobId, "--out", path("hundred")]);
    expect(readMixed(onlyOutput("hundred"))).to.equal(mixedWhole(turns, 0x5eed));
    expect([BigInt(spent) + BigInt(refunded), await balance()]).to.deep.equal([con("5"), before - BigInt(spent)]);
    expect((await ended(conun(["job", "explain", jobId, "0"]))).out).to.include(`ended after ${segments} segments`);
  });

  it("a run pauses when its budget is used up, and one command makes it go on", async () => {
    const [turns, before] = [90_000_000, await balance()];
    const task = [file("mixer.wasm", mixer), "--input", file("mixer.in", mixerInput(turns, 1))];
    const prices = ["--task-fee", "0.001", "--step-price", "0"];
    const command = conun(["job", "run", ...task, "--budget", "0.005", ...prices, ...SHORTEST, ...QUICK]);
    const jobId = await jobIn(command);
    await ended(command, 4);
    expect(command.out).to.equal("");
    expect(command.log).to.include("The run is paused").and.include(`conun job fund ${jobId} AMOUNT`);

    expect(await json(["job", "fund", jobId, "1", "--yes"])).to.include({ relayed: true });
    const { spent, refunded } = await json(["job", "get", jobId, "--out", path("funded")]);
    expect(readMixed(onlyOutput("funded"))).to.equal(mixedWhole(turns, 1));
    expect([BigInt(spent) + BigInt(refunded), await balance()]).to.deep.equal([con("1.005"), before - BigInt(spent)]);
  });

  it("a forged middle segment is refuted, and the task ends correctly, also without a relay", async () => {
    const { market } = stage();
    const { url } = market.storage;
    const turns = 55_000_000;
    const task = [file("mixer.wasm", mixer), dirname(file("forged/task.in", mixerInput(turns, 2)))];
    const options = ["--budget", "1", ...SHORTEST, "--window", "3600", "--audit-rate", "0", "--yes", "--no-wait"];
    const posting = await ended(conun(["job", "map", ...task, ...options], url));
    expect(posting.log).to.include("the tasks pause when this command ends");
    expect(posting.log).to.match(/^gas +up to [\d.]+ .*in addition to the budget/m);
    const run = await runOf(await jobIn(posting), url);
    await when(run, "the first checkpoint", ({ tasks }) => tasks[0].status === "suspended");
    await ada.kill();
    const [liar] = await market.staff({ ...forProofs("mallory"), lies: true });

    const getting = conun(["job", "get", run.id, "--out", path("right")], url);
    await until("the liar gives up", () => liar.log.includes("the dispute is lost"), { seconds: 240 });
    await liar.kill();
    const isRefuted = () => getting.log.includes("Refuted") || pass(60).then(() => false);
    await until("its time is over", isRefuted, { context: () => getting.log, seconds: 120 });
    const [, forged] = (await run.state()).jobs;
    const [attempt] = (await forged.state()).batches.get(0n).assignments;
    expect(attempt).to.include({ owner: liar.owner, status: "refuted" });
    await ada.start();
    const { segments } = await when(run, "the last segment", ({ tasks }) => tasks[0].status === "ended");
    expect(segments).to.be.above(2);
    await pass(4_000);
    await ended(getting);
    expect(readMixed(onlyOutput("right"))).to.equal(mixedWhole(turns, 2));
    const audit = await json(["audit-job", run.id], url);
    expect(audit.results.map(({ verdict }) => verdict)).to.deep.equal(Array(segments).fill("right"));
  });

  it("the guide's program goes on from its checkpoints, and prints what it prints without them", async () => {
    const task = [file("walk.c", WALK), "--input", file("walk.txt", "100000000")];
    const run = (...how: string[]) => json(["job", "run", ...task, "--budget", "5", ...how, ...QUICK, "--check", "0"]);
    const [cut, whole] = [await run(...SHORTEST), await run("--no-checkpoints")];
    expect(Buffer.from(whole.output.slice(2), "hex").toString()).to.match(/^walking 100000000 steps\n-?\d+\n$/);
    expect([cut.output, cut.segments > 1, whole.segments]).to.deep.equal([whole.output, true, undefined]);
  });

  const sumOf = (turns: number): string => {
    let sum = 0;
    for (let i = 0; i < turns; i++) sum = (sum * 31 + i) % 1_000_003;
    return `start\n${sum}\n`;
  };
  for (const [name, turns, source] of [
    [
      "sum.cpp",
      120_000_000,
      `#include <iostream>
      int main() {
        long long turns, sum = 0;
        std::cin >> turns;
        std::cout << "start" << std::endl;
        try {
          for (long long i = 0; i < turns; i++) sum = (sum * 31 + i) % 1000003;
          throw sum;
        } catch (long long found) { std::cout << found << std::endl; }
      }`,
    ],
    [
      "sum.js",
      600_000,
      `const turns = Number(require("node:fs").readFileSync(0, "utf8"));
      console.log("start");
      let sum = 0;
      for (let i = 0; i < turns; i++) sum = (sum * 31 + i) % 1000003;
      console.log(sum);`,
    ],
    [
      "sum.py",
      5_000_000,
      'turns, total = int(input()), 0\nprint("start")\nfor i in range(turns):\n    total = (total * 31 + i) % 1000003\nprint(total)\n',
    ],
  ] as const) {
    it(`${name} goes on from its checkpoints`, async function () {
      this.timeout(600_000);
      const task = [file(name, source), "--input", file("turns", String(turns))];
      const result = await json(["job", "run", ...task, "--budget", "1", ...SHORTEST, ...QUICK, "--check", "0"]);
      expect(result.segments).to.be.above(1);
      expect(Buffer.from(result.output.slice(2), "hex").toString()).to.equal(sumOf(turns));
    });
  }

  const grow = (input: string) => {
    const task = [file("growing.wasm", GROWING), "--input", file("growing.in", input)];
    return conun(["job", "run", ...task, "--budget", "1", "--segment-steps", "5500000000", ...QUICK, "--check", "0"]);
  };

  it("state that is too large is refused in the plan, with the limit", async () => {
    const before = await balance();
    expect((await ended(grow("1"), 9)).log).to.match(/STATE_TOO_LARGE.*limit of 254 MiB/);
    expect(await balance()).to.equal(before);
  });

  it("state that outgrows the limit later ends the run, and is no failed task", async () => {
    const before = await balance();
    const command = await ended(grow(""), 9);
    expect(command.out).to.equal("");
    expect(command.log).to.match(/^job 0x.*STATE_TOO_LARGE.*limit of 254 MiB/ms);
    const { spent } = await (await runOf(await jobIn(command))).state();
    expect(await balance()).to.equal(before - spent);
  });
});
