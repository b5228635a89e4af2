// A Windows worker with its own stake, on a market whose other parts run on Linux.
import { chmodSync, globSync, rmSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { con, getAccount, getBalance } from "@conun/sdk";
import { buildProgram, conunPaths, filePassword, writeKeystore } from "@conun/sdk/node";
import { toHex } from "@conun/vm";
import { createPool } from "@conun/vm/pool";
import { expect } from "chai";
import { determinismCases } from "../../vm/test/lib/determinism.ts";
import { accuseByHand, stranger } from "../lib/dispute/affair.ts";
import { endOf } from "../lib/dispute/money.ts";
import { aiming } from "../lib/dispute/rival.ts";
import { describeDisputes, postProvable, WINDOW } from "../lib/dispute/stage.ts";
import { travel } from "../lib/dispute/time.ts";
import { longTaskUser, mixedWhole, QUICK } from "../lib/long-tasks.ts";
import { eventsOf, whenEvents } from "../lib/market.ts";
import type { Program } from "../lib/process.ts";
import { mixed, mixer, mixerInput, readMixed } from "../lib/programs.ts";
import { until } from "../lib/until.ts";
import { busyTask, CONFIG, cpuMsOf, DATA, IMPATIENT, startPc, startWorker, untilNoProcess } from "./lib/pc.ts";
import { WORKER } from "./lib/release.ts";
import { writeWalk } from "./lib/walk.ts";
import type { WindowsProcess, Wine } from "./lib/wine.ts";

const MIB = 2 ** 20;
const SMALL = { memoryBytes: 40 * 2 ** 16, outputBytes: 1 << 17 };
const ROOMY = { steps: 10n ** 10n, memoryBytes: 256 * MIB, outputBytes: 1 << 16 };
const SCRIPTS = [
  [
    "javascript",
    "console.log([3, 1, 2].sort(), Math.sin(1e22), new Date(0).toString(), (1 / 3).toFixed(20));",
    "-0.85",
  ],
  [
    "javascript",
    "let n = 0; const f = () => { n++; f(); }; try { f(); } catch (e) { console.log(e.name, n > 2000, n); }",
    "RangeError true",
  ],
  ["python", "import math, os\nprint(math.gamma(0.1), hash('한글'), repr(os.linesep), os.sep)", "'\\n' /"],
  ["python", "def f(n):\n  try: return f(n + 1)\n  except RecursionError: return n\nprint(f(0) > 900, f(0))", "True"],
  [
    "python",
    "import numpy as np\nprint(np.linalg.inv([[1, 2], [3, 4.5]]), np.fft.fft(np.arange(7.0)).tobytes().hex())",
    "[[-3.",
  ],
];
/** About a minute of computing. */
const LONG = { limits: { steps: 10n ** 12n, memoryBytes: 2 ** 17, outputBytes: 64 } };
const LOWEST_PRIORITY = 19;

describeDisputes(
  "a Windows worker with stake",
  (stage) => {
    const { file, path, onlyOutput, conun, json, jobIn, runOf, when, firstWorker } = longTaskUser(stage);
    let wine: Wine;
    let worker: Program;
    let owner: string;
    let operator: string;
    const password = `${CONFIG}\\암호 파일.txt`;
    const start = async (env = { CONUN_RUN_MODE: "always" }) => {
      worker = await startWorker(wine, ["start", "--output", "json"], { env });
      operator = JSON.parse(worker.out.split("\n")[0]).operator;
    };
    const logs = () => worker.log;

    before(async () => {
      [wine] = await Promise.all([startPc(), firstWorker().stop()]);
    });
    afterEach(function () {
      if (this.currentTest.state === "failed") process.stderr.write(worker?.log ?? "");
    });
    after(() => wine?.[Symbol.asyncDispose]());

    it("makes its key, stakes, and passes the doctor's checks", async () => {
      const { market, requester } = stage();
      const account = await market.account();
      owner = account.address;
      await market.give(owner, con("1000"));
      await wine.run(["cmd", "/c", "mkdir", CONFIG]);
      const write = (name, text) => writeFileSync(wine.path(name), text, { mode: 0o600 });
      write(password, `${market.password}\r\n`);
      write(`${CONFIG}\\deployment.json`, JSON.stringify(market.deployment));
      const settings = [`rpc = ["${market.node.url}"]`, `deployment = '${CONFIG}\\deployment.json'`];
      write(
        `${CONFIG}\\worker.toml`,
        [...settings, "[key]", `password_file = '${password}'`, "[pay]", "direct = true"].join("\r\n"),
      );
      const wallet = wine.path(`${CONFIG}\\wallet.json`);
      await writeKeystore(wallet, account.privateKey, [filePassword(wine.path(password))], { scryptN: 2 });

      const made = JSON.parse((await wine.run([WORKER, "init", "--output", "json"])).out);
      await market.setCoins(made.operator, 10n ** 20n);
      await wine.run([WORKER, "stake", "setup", "1000", "--wallet-password-file", password, "--yes"]);
      expect((await getAccount(requester.client, { owner })).stake * 10n ** 12n).to.equal(con("1000"));
      const { out } = await wine.run([WORKER, "doctor"], { env: { CONUN_RUN_MODE: "auto" } });
      expect(out).to.match(/^ok +privacy:/m);
      expect(out).to.match(/^ok +idle:/m);
      expect(out).to.match(/^ok +sleep: .* keeps it awake/m);
    });

    it("is told by the doctor when others can read its password", async () => {
      // Wine shows a file's mode as its access control list.
      chmodSync(wine.path(password), 0o644);
      const { out } = await wine.run([WORKER, "doctor"]);
      chmodSync(wine.path(password), 0o600);
      expect(out).to.include(`warn  privacy: ${password} can be read by Everyone`).and.not.include("owner alone");
    });

    it("is told by the doctor when its library cannot be loaded, and that it then computes nothing", async () => {
      const [library] = globSync(wine.path(`${DATA}\\Cache\\*\\koffi.node`));
      writeFileSync(library, "blocked");
      const doctor = wine.start([WORKER, "doctor"], { env: { CONUN_RUN_MODE: "auto" } });
      await doctor.ended;
      rmSync(library);
      expect(doctor.out).to.match(/^warn +idle: no task ever runs: .*Windows' functions cannot be called/m);
    });

    it("gives Linux's bytes and steps for the determinism cases, C, JavaScript, Python and numpy", async () => {
      await start();
      const scripts = SCRIPTS.map(async ([language, code, prints]) => {
        return { name: code, program: (await buildProgram(code, { language })).bytes, limits: ROOMY, prints };
      });
      const cases = [
        ...determinismCases.map(({ steps, ...rest }) => ({ ...rest, limits: { ...SMALL, steps } })),
        {
          name: "C",
          program: (await buildProgram(writeWalk(stage().market.folder))).bytes,
          stdin: Buffer.from("100000"),
          limits: ROOMY,
        },
        ...(await Promise.all(scripts)),
      ];
      await using pool = createPool({ size: 1, memoryMiB: 512, cache: conunPaths().pinnedCode });
      const runOnLinux = async ({ program, spec: { limits } }, { region }) => {
        const { programId } = await pool.load(program);
        return pool.run(programId, region, {
          steps: limits.steps,
          pages: Number(limits.pages),
          outputBytes: Number(limits.outputBytes),
        });
      };
      const seen = ({ kind, code, steps, output }) => ({ kind, code, steps, output: toHex(output) });
      for (const { name, program, stdin = new Uint8Array(), limits, prints = "" } of cases) {
        const job = await postProvable(stage(), [stdin], { limits, trial: false, checkpoints: false }, program);
        const [result] = await until(name, () => job.resultsOf(0n), { context: logs });
        const onLinux = await job.recheck(0, { run: runOnLinux });
        expect(seen(result), name).to.deep.equal(seen(onLinux.result));
        expect(onLinux.isEqual, name).to.equal(true);
        expect(Buffer.from(result.output).toString(), name).to.include(prints);
      }
    });

    it("wins a dispute although it is killed in the middle, and is paid", async () => {
      const { market, requester } = stage();
      const job = await postProvable(stage());
      const [revealed] = await whenEvents(job, "ResultRevealed", 1, market);
      const seat = { job, batch: 0n, slot: Number(revealed.slot), turn: Number(revealed.turn) };
      const attack = await accuseByHand(market, await stranger(market), seat, 0);
      const aim = aiming(6000);
      const pick = async (round, trail) => {
        if (round === 1) await worker.end().then(() => start());
        return aim.pick?.(round, trail);
      };
      await attack.attack({ ...aim, pick });
      const { winner, ending } = await endOf(requester.client, attack.id);
      expect([owner, operator]).to.include(winner);
      expect(ending).to.equal("step");

      await travel(market, WINDOW);
      const [result] = await job.gather({ timeouts: { total: 240 } });
      expect(readMixed(result.output)).to.equal(mixed(1000, 1));
      const [paid] = await whenEvents(job, "AssignmentPaid", 1, market);
      expect(paid.owner).to.equal(owner);
      expect((await getBalance(requester.client, { address: owner })) >= paid.earned).to.equal(true);
      await worker.end();
    });

    it("continues a long task of a Linux worker, which then continues it again", async () => {
      const turns = 5_500_000_000;
      await firstWorker().start();
      const task = [file("mixer.wasm", mixer), "--input", file("mixer.in", mixerInput(turns, 0x5eed))];
      const command = conun(["job", "run", ...task, "--budget", "5", "--segment-steps", "8000000000", ...QUICK]);
      const jobId = await jobIn(command);
      await command.end("SIGKILL");
      const run = await runOf(jobId);
      await when(run, "two segments on Linux", ({ segments }) => segments >= 2);
      await firstWorker().stop();
      const { segments: onLinux } = await run.state();
      await start();
      await when(run, "three segments on Windows", ({ segments }) => segments >= onLinux + 3);
      await worker.end();
      await travel(stage().market, 3600);
      await firstWorker().start();
      const { jobs } = await when(run, "the end", ({ status }) => status === "finished", 240);
      await json(["job", "get", jobId, "--out", path("moved")]);
      expect(readMixed(onlyOutput("moved"))).to.equal(mixedWhole(turns, 0x5eed));
      const reveals = await Promise.all(jobs.map((job) => eventsOf(job, "ResultRevealed")));
      const workers = reveals.flat().map(({ allotmentId }) => allotmentId);
      const moves = workers.filter((id, index) => id !== workers[index - 1]);
      expect([moves.length, moves[2]], "from Linux to Windows and back").to.deep.equal([3, moves[0]]);
      await firstWorker().stop();
    });

    describe("as a guest", () => {
      let task: WindowsProcess;
      /** Waits a second, and then sees that the same process stands still. */
      async function expectPaused() {
        await sleep(1000);
        const before = await cpuMsOf(wine, task);
        await sleep(1500);
        expect(before, "the task's process is kept").to.be.above(0);
        expect(await cpuMsOf(wine, task)).to.equal(before);
      }
      const expectResumed = async () => expect((await busyTask(wine, logs)).pid).to.equal(task.pid);

      it("computes at the lowest priority, and asks Windows to stay awake", async () => {
        await start({ ...IMPATIENT, CONUN_RUN_MODE: "auto", WINEDEBUG: "-all,warn+ntdll" });
        await postProvable(stage(), [mixerInput(50_000_000_000, 1)], { ...LONG, checkpoints: false, trial: false });
        task = await busyTask(wine, logs);
        expect(await wine.probe("priority", task.pid)).to.equal(LOWEST_PRIORITY);
        await until("the request to stay awake", () => /NtSetThreadExecutionState \(0x80000001/.test(wine.debugLog()));
      });

      it("pauses within a second of input, and goes on with the same task", async () => {
        await wine.probe("moveMouse");
        await expectPaused();
        expect(worker.log).to.include("Somebody used this machine");
        await expectResumed();
      });

      it("pauses while a game fills the screen", async () => {
        await wine.probe("openGame");
        await until("the game is seen", () => worker.log.includes("A program is full-screen"), {
          seconds: 20,
          context: logs,
        });
        await expectPaused();
        await wine.probe("closeGame");
        await expectResumed();
      });

      it("leaves no process when it is killed, not even a paused one", async () => {
        await wine.probe("moveMouse");
        await expectPaused();
        await worker.end();
        await untilNoProcess(wine);
      });
    });
  },
  true,
);
