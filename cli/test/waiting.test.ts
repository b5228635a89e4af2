import { readdir, readFile, writeFile } from "node:fs/promises";
import type { Job, TaskResult } from "@conun/sdk";
import { SegmentExit } from "@conun/vm/internal";
import { expect } from "chai";
import { chainTime } from "../../sdk/src/client/time.ts";
import { until } from "../../test/lib/until.ts";
import { requireAble } from "../src/commands/job/plan/warnings.ts";
import { ResultsFolder } from "../src/commands/job/results/folder.ts";
import { disputedFailure } from "../src/commands/job/results/guarantee.ts";
import { NotFinalFolder } from "../src/commands/job/results/not-final.ts";
import {
  disputesText,
  evidenceText,
  forgeriesText,
  runRows,
  speedOf,
  speedText,
} from "../src/commands/job/results/summary.ts";
import { leavingText, type Standing, settledBy } from "../src/commands/job/settle/leaving.ts";
import { JobScreen, progressText } from "../src/commands/job/track/follow.ts";
import { segmentsText, taskText } from "../src/commands/job/track/segments.ts";
import { watchSilence } from "../src/commands/job/track/silence.ts";
import { standingOfRun } from "../src/commands/job/track/standing.ts";
import { secondsLeft } from "../src/commands/job/track/time-left.ts";
import { activity } from "../src/output/activity.ts";
import { aside, type Drawn, leaveLine, takeLine } from "../src/output/last-line.ts";
import type { Output } from "../src/output/output.ts";
import { waitingBar } from "../src/output/progress.ts";
import { temporaryFolder } from "./lib/cli.ts";

describe("what is said while one waits", () => {
  it("tasks that nobody has claimed may be running", () => {
    const counts = { tasks: 12, settled: 0, revealed: 0, refunded: 0, spent: 0n };
    expect(progressText(counts)).to.equal("0/12 results in, 0 final, 12 running or waiting, spent 0 CON");
    expect(progressText({ ...counts, settled: 2, revealed: 9, refunded: 1 })).to.equal(
      "11/12 results in, 2 final, 1 ended without a result, spent 0 CON",
    );
  });

  describe("of long tasks", () => {
    const ended = (code: number) => ({
      ...{ status: "ended", final: true, steps: 1_000n },
      segments: [{ result: { leaf: { kind: "halted", code } } }],
    });
    const RUN = { status: "running", segments: 1, steps: 0n, spent: 0n, left: 10n ** 18n, reserved: 0n };
    const WAITING = { ...RUN, tasks: [{ status: "suspended", segments: [] }] };

    it("a task that has failed says why", () => {
      expect([0, 3, SegmentExit.stateTooLarge].map((code) => taskText(ended(code)))).to.deep.equal([
        "ended after 1 segment, 1.00e3 steps; final",
        "failed after 1 segment, 1.00e3 steps: exit code 3; final",
        "failed after 1 segment, 1.00e3 steps: its state is too large for a checkpoint; final",
      ]);
      const run = { ...RUN, status: "finished", tasks: [ended(0), ended(SegmentExit.stateTooLarge)] };
      expect([segmentsText(run).slice(0, 3), standingOfRun(run)]).to.deep.equal(["1/2", "incomplete"]);
    });

    it("a run that waits for reserved money says so", () => {
      const shortage = { reason: "budget", needed: 10n ** 17n };
      expect(segmentsText({ ...WAITING, reserved: 9n * 10n ** 17n, shortage })).to.match(
        /1 CON left \(0\.9 CON of it reserved\); waiting until earlier segments are final: 0\.1 CON more.*job fund/,
      );
    });

    it("a first segment is not counted as a result", () => {
      const lines: string[] = [];
      const bar = { tell: (_, text: string) => void lines.push(text), end() {} };
      using screen = new JobScreen({ out: { live: true, note() {} } }, { client: { pollingMs: 100 } }, bar);
      const job = { id: "0x12" };
      screen.expectSegments(job);
      screen.progress(job, { tasks: 1, settled: 1, refunded: 0, revealed: 0, done: true });
      screen.segments(job, WAITING, false);
      expect(lines).to.deep.equal(["0/1 results in, 1 segment, 0 confirmed, 0 steps, spent 0 CON, 1 CON left"]);
    });
  });

  it("the remaining time follows from the rate after start-up", () => {
    const first = { results: 1, seconds: 33 };
    const arrivals = [first, { results: 33, seconds: 58 }];
    expect(secondsLeft(arrivals, 96)).to.equal(75);
    for (const unknown of [secondsLeft([], 10), secondsLeft([first], 63), secondsLeft(arrivals, 0)])
      expect(unknown).to.equal(undefined);
  });

  it("the remaining time is right at each arrival when workers deliver in rounds", () => {
    for (const workers of [1, 2, 7]) {
      // Batches of 4 tasks and 20 s, after 30 s of start-up.
      const arrivals = Array.from({ length: 4 * workers }, (_, at) => ({
        results: 4 * (at + 1),
        seconds: 50 + 20 * Math.floor(at / workers) + (at % workers),
      }));
      const estimates = arrivals.map((_, at) => secondsLeft(arrivals.slice(0, at + 1), 40 * workers));
      expect(estimates).to.deep.equal(arrivals.map((_, at) => (at < workers ? undefined : 200)));
    }
  });

  it("the remaining time is withdrawn once it has passed, or the job is held up", async () => {
    const lines = [];
    const bar = { tell: (_, text) => void lines.push(text), end() {} };
    using screen = new JobScreen({ out: { live: true, note() {} } }, { client: { pollingMs: 100 } }, bar);
    const job = { id: "0x12", state: () => new Promise(() => undefined) };
    const show = (revealed) => {
      performance.now = () => 100 * revealed;
      screen.progress(job, { tasks: 4, settled: 0, refunded: 0, revealed });
      delete performance.now;
    };
    show(0);
    show(1);
    show(2);
    expect(lines.slice(1)).to.deep.equal(["1/4 results in", "2/4 results in, about 1 s left"]);
    screen.withdrawEta();
    show(2);
    expect(lines.at(-1)).to.equal("2/4 results in");
    show(3);
    expect(lines.at(-1)).to.match(/^3\/4 results in, about .* left$/);
    await until("it is overdue", () => lines.at(-1) === "3/4 results in");
  });

  it("disputed results come with the command that replaces them in their folder", () => {
    const verdicts = [{ outcome: "disputed", liars: [], suspects: [], message: "Two members disagree." }];
    const error = disputedFailure(`0x${"ab".repeat(32)}`, { verdicts }, "squares");
    expect(error.hint).to.include(" job get 0xabababab --out squares`");
  });

  it("the summary compares with one local thread only where tasks were timed", () => {
    const text = (localSeconds, seconds) => speedText(1000, speedOf({ workers: 16, localSeconds }, seconds));
    expect(text(20_000, 190)).to.equal("1,000 tasks in 3 min 10 s on 16 workers, 105x one local thread");
    expect(text(6, 12)).to.equal("1,000 tasks in 12 s on 16 workers, 0.5x one local thread");
    expect(text(0.1, 12)).to.equal("1,000 tasks in 12 s on 16 workers, slower than one local thread");
    expect(text(undefined, 3_900)).to.equal("1,000 tasks in 1 h 5 min on 16 workers");
    expect(text(20_000, undefined)).to.equal("1,000 tasks on 16 workers");
  });

  it("the summary gives the largest difference that a pool's checks accepted", () => {
    const text = (...verdicts) =>
      evidenceText({ guarantee: { kind: "pool" }, checked: { recomputed: 0, unchecked: 0 }, bought: 3, verdicts });
    const within = (relative) => ({ outcome: "passed", largestDifference: { relative } });
    expect(text({ outcome: "passed" })).to.equal("passed; 3 results checked");
    expect(text(within(2.04e-5), within(1e-7))).to.equal("passed; 3 results checked, equal within a relative 2.0e-5");
  });

  it("the summary says which forgeries were paid", () => {
    expect(forgeriesText({ detected: 0, refuted: 0, accepted: 0, open: 0 })).to.equal(undefined);
    expect(forgeriesText({ detected: 20, refuted: 7, accepted: 13, open: 0 })).to.equal(
      "20 wrong batches; 7 refuted; 13 paid although wrong",
    );
  });

  it("the summary says when disputes outlasted the results, and whose findings it counts", () => {
    const speed = speedOf({ workers: 3 }, 10);
    expect([129, 8, undefined].map((ended) => disputesText(speed, ended))).to.deep.equal([
      "; disputes ended after 2 min 9 s",
      "",
      "",
    ]);
    const forgeries = { detected: 1, refuted: 1, accepted: 0, open: 0 };
    const run = { checked: { recomputed: 3, corrected: 0, unchecked: 0 }, results: 9, bought: 0, forgeries, cost: 0n };
    const evident = { assurance: { message: "" }, audits: { drawn: 0, answered: 0 } };
    const proved = { ...run, ...evident, guarantee: { kind: "fraud-proof" } };
    const row = (foundEarlier) => Object.fromEntries(runRows("0x12", proved, foundEarlier)).forgeries;
    expect(row(false)).to.equal("1 wrong batch; 1 refuted");
    expect(row(true)).to.equal("1 wrong batch; 1 refuted (counting only what this command found)");
    const evidence = (more) =>
      Object.fromEntries(runRows("0x12", { ...proved, checked: { ...run.checked, ...more } })).checked;
    expect(evidence({})).to.equal("3 of 9 tasks recomputed locally");
    expect(evidence({ segments: { total: 21, confirmed: 2 } })).to.equal(
      "2 of 21 segments confirmed by a second owner, 3 recomputed locally",
    );
  });

  it("a full bar names the disputes that it waits for, and does not look at the budget", () => {
    let [line, looks] = ["", 0];
    const bar = {
      tell: (_, text) => {
        line = text;
      },
      end() {},
    };
    using screen = new JobScreen({ out: { live: true, note() {} } }, { client: { pollingMs: 100 } }, bar);
    const job = { id: "0x12", state: () => new Promise(() => looks++) };
    const progress = { tasks: 4, settled: 0, refunded: 0, revealed: 3, waiting: 1, claimed: 0, committed: 0 };
    const wrong = [{ batch: 0n }, { batch: 1n }];
    screen.progress(job, progress);
    screen.disputes(wrong, true);
    expect([line, looks]).to.deep.equal(["3/4 results in", 1]);
    screen.checked({ results: 4, recomputed: 2 });
    screen.progress(job, progress);
    expect([line, looks]).to.deep.equal(["4/4 results in, waiting for 2 disputes to end", 1]);
    screen.disputes(wrong, false);
    expect(line).to.equal("4/4 results in");
    expect(screen.disputedUntil).to.be.a("number");
  });

  it("a log has what takes long, and at once what may hold the thread", async () => {
    const said: string[] = [];
    using shown = activity({ live: false, note: (line: string) => void said.push(line) } as Output, 1);
    shown.begin("soon over");
    shown.begin("compiling", true);
    shown.begin("posting");
    expect(said).to.deep.equal(["compiling"]);
    await until("it is told", () => said.length > 1);
    expect(said).to.deep.equal(["compiling", "posting"]);
  });

  it("a log repeats the newest count, also one that it has left out", async () => {
    const said: string[] = [];
    const bar = waitingBar({ live: false, note: (line) => void said.push(line) } as Output, () => false, 200);
    bar.tell(0.27, "27/100 results in");
    bar.tell(0.29, "29/100 results in", true);
    await until("it is repeated", () => said.length > 1);
    bar.end();
    expect(said[1]).to.match(/^29\/100 results in \(for /);
  });

  it("a log has a line that stands still again, until the wait's end is named", async () => {
    const said: string[] = [];
    let [isNamed, asked] = [false, 0];
    const out = { live: false, note: (line: string) => void said.push(line) } as Output;
    const bar = waitingBar(out, () => ++asked > 0 && isNamed, 8);
    bar.tell(0, "0/1 results in");
    await until("it is repeated", () => said.length > 2);
    expect(said[2]).to.match(/^0\/1 results in \(for .+ now\)$/);
    [isNamed, asked] = [true, 0];
    const lines = said.length;
    await until("it was due again", () => asked > 1);
    bar.end();
    expect(said).to.have.length(lines);
  });

  it("a terminal's last line is the newest one's, and makes room for notes", () => {
    let line = "";
    const drawn = (text: string): Drawn => ({
      show: () => {
        line += text;
      },
      hide: () => {
        line = "";
      },
    });
    const [job, measuring] = [drawn("job"), drawn("measuring")];
    for (const one of [job, measuring, job]) takeLine(one);
    expect([line, aside(() => line), line]).to.deep.equal(["measuring", "", "measuring"]);
    leaveLine(measuring);
    expect(line).to.equal("job");
    leaveLine(job);
    expect(line).to.equal("");
  });

  const noting = (said: string[]) => ({ onWait: () => said.push("wait"), onEnd: () => said.push("end") });

  it("a network that is silent is told of once, and when it is back", async () => {
    const said: string[] = [];
    using silence = watchSilence(100, noting(said), 1);
    silence.heard();
    await until("it is told", () => said.length > 0);
    silence.heard();
    expect(said).to.deep.equal(["wait", "end"]);
  });

  it("a pause is no silence, and the network is watched again after it", async () => {
    const [said, unpaused] = [[], []];
    using silence = watchSilence(100, noting(said), 1);
    using _ = watchSilence(5_000, noting(unpaused), 1);
    silence.pause();
    await until("twice its limit has passed", () => unpaused.length > 0);
    expect(said).to.deep.equal([]);
    silence.heard();
    await until("it is told", () => said.length > 0);
    expect(said).to.deep.equal(["wait"]);
  });

  it("a window's end is given by this machine's clock while a lab's chain catches up after its downtime", async () => {
    const minutesLeft = async (lag: number, deployment: object) => {
      const block = { number: 1, hash: "0x01", timestamp: Date.now() / 1000 - lag };
      const client = { chainId: 31337, deployment, provider: { getBlock: async () => block } };
      return Math.round((settledBy(client, (await chainTime(client)) + 90) - Date.now() / 1000) / 60);
    };
    expect(await minutesLeft(0, { members: "0x01" })).to.equal(2);
    expect(await minutesLeft(3600, { members: "0x01" })).to.equal(2);
    expect(await minutesLeft(60, {}), "an idle development chain keeps time without blocks").to.equal(1);
  });

  it("the line that lets one go promises only what is so", () => {
    const now = new Date(2030, 4, 6, 15, 0);
    const checked = { results: 12, recomputed: 12, corrected: 0, unchecked: 0, trouble: undefined, isComplete: true };
    const standing: Standing = {
      jobId: "0x12",
      checks: checked,
      failed: 0,
      paidBy: +now / 1000 + 130,
      refund: "workers",
      stays: false,
    };
    const line = (other: Partial<Standing>) => leavingText({ ...standing, ...other }, now);
    expect(line({})).to.equal(
      "All 12 results have arrived and passed a full check. The job settles automatically by 15:03.",
    );
    const finalCommand = "conun job get 0x12 --final --out results";
    expect(line({ finalCommand })).to.include(`15:03. The NOT-FINAL marker stays until you run \`${finalCommand}\`.`);
    expect(line({ finalCommand, stays: true })).to.match(/15:03; you can exit \(ctrl-C\)\.$/);
    expect(line({ finalCommand, refund: "requester" })).to.include(
      `run \`${finalCommand}\` afterwards to refund the unspent budget and remove the NOT-FINAL marker.`,
    );
    expect(line({ hasUnchallenged: true })).to.include("15:03; wrong batches are paid unless you challenge them.");
    expect(line({ failed: 2 })).to.include("passed a full check; 2 tasks failed. The job");
    expect(line({ paidBy: standing.paidBy + 43_200 })).to.include("automatically by 03:03 on 7 May.");
    expect(line({ refund: "requester" })).to.match(
      /The results are final by 15:03; .*job get 0x12` afterwards to refund the unspent budget/,
    );
    expect(line({ checks: { ...checked, recomputed: 3 } })).to.include(
      "arrived and passed spot checks (3 recomputed).",
    );
    expect(line({ checks: { ...checked, recomputed: 0 } })).to.include("arrived, unchecked.");
    const segments = { total: 99, confirmed: 0 };
    expect(line({ checks: { ...checked, segments } })).to.include("arrived; 0 of 99 segments are confirmed.");
    expect(line({ checks: { ...checked, unchecked: 4 } })).to.include("arrived; 4 could not be checked.");
  });
});

describe("what is spent without a question", () => {
  it("nothing for a job of which every task that was tried has failed", () => {
    const failure = { task: 0, kind: "halted", code: 3, trap: undefined, log: Buffer.from("no such column") } as const;
    const measured = { tasks: 1, maxSteps: 1n, meanSteps: 1n, seconds: 0, cut: false, failures: [failure] };
    expect(() => requireAble(measured, true)).to.throw(/Nothing was posted: every task[\s\S]*no such column/);
    expect(() => requireAble(measured, false)).not.to.throw();
    expect(() => requireAble({ ...measured, tasks: 2 }, true)).not.to.throw();
  });
});

describe("results that are not final", () => {
  const folder = temporaryFolder();
  const result = (text: string, more: Partial<TaskResult> = {}) =>
    ({
      index: 0,
      batch: 0n,
      kind: "halted",
      code: 0,
      steps: 1n,
      final: false,
      output: Buffer.from(text),
      ...more,
    }) as TaskResult;
  const notes: string[] = [];
  /** @param roots That were revealed for the batch. */
  const open = async (...roots: string[]) => {
    const batches = new Map([[0n, { batch: 0n, assignments: roots.map((resultRoot) => ({ resultRoot })) }]]);
    const job = { id: "0x1234567890", state: async () => ({ batches }) } as unknown as Job;
    const out = new ResultsFolder(folder.path("out"));
    return new NotFinalFolder(job, out, await out.openWriter(1, ["a.txt"]), {
      note: (line) => void notes.push(line),
      detail() {},
    });
  };
  const names = async () => (await readdir(folder.path("out"))).sort();
  const content = () => readFile(folder.path("out", "a.txt"), "utf8");

  it("are marked until they are, and replaced, also by one that failed", async () => {
    const files = await open("a");
    await files.write(result("a lie"));
    await files.write(result("right"));
    expect([await names(), await content()]).to.deep.equal([["NOT-FINAL-12345678.txt", "a.txt", "earlier-1"], "right"]);
    await files.write(result("", { code: 1 }));
    await files.end();
    expect(await names(), "without a record, the files may be the user's").to.deep.equal(["earlier-1", "earlier-2"]);
  });

  it("a later command warns only of files that change", async () => {
    notes.length = 0;
    await (await open("a")).write(result("corrected"));
    await (await open("a", "b")).write(result("corrected"));
    expect(notes).to.deep.equal([]);
    await (await open("a", "b")).write(result("another"));
    expect(notes).to.deep.equal(["warning: batch 0 has a new result; rewriting its files"]);
  });

  it("a later command replaces what was refuted meanwhile, and nothing else", async () => {
    await (await open("a")).write(result("first"));
    await writeFile(folder.path("out", "a.txt"), "edited");
    const refused = await (await open("a")).write(result("first")).catch((error: unknown) => error);
    expect(refused).to.include({ code: "OUTPUT_EXISTS" });
    const later = await open("a", "b");
    await later.write(result("second"));
    expect(await content()).to.equal("second");
    await later.end();
    const unmarked = await (await open("a", "b")).write(result("third")).catch((error: unknown) => error);
    expect([unmarked instanceof Error, await content()]).to.deep.equal([true, "second"]);
  });
});
