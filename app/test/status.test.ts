import { expect } from "chai";
import { namesIn } from "../src/core/directory.ts";
import { trendOf } from "../src/core/load.ts";
import { KEPT, RunLogs } from "../src/core/logs.ts";
import { hoursText, monthsUpTo, totalsOf, usageRows } from "../src/core/status.ts";

describe("a closed network's first page", () => {
  it("counts the tasks that machines hold, checks among those that wait, and threads only where their use is reported", () => {
    const machine = (state, used, total, running = []) => ({ state, threads: { used, total }, running });
    const machines = [
      machine("busy", 3, 4, [{ tasks: 2 }, { tasks: 1 }]),
      machine("idle", 0, 8),
      machine("online", undefined, 2),
      machine("off", 1, 9),
    ];
    const job = { tasks: { running: 200, waiting: 5 }, children: [{ tasks: { running: 1, waiting: 1 } }] };
    const totals = totalsOf({ machines, queue: [{ jobs: [job] }] });
    expect(totals).to.deep.equal({ online: 3, usedThreads: 3, threads: 12, running: 3, waiting: 6 });
  });

  it("lists the heaviest user first, and a workers' invitation only with usage or to its holder", () => {
    const user = (name, threadHours, stake = null) => ({
      name,
      stake,
      jobs: 0,
      uploadedBytes: 0,
      time: { threadHours },
    });
    const desktops = user("desktops", 0, "1");
    const rows = usageRows([user("b", 0), desktops, user("a", 0), user("home", 2, "1")]);
    expect(rows.map(({ name }) => name)).to.deep.equal(["home", "a", "b"]);
    expect(usageRows([desktops])).to.deep.equal([desktops]);
  });

  it("offers every month, also from a 31st, and never rounds usage to none", () => {
    expect(monthsUpTo(Date.parse("2030-03-31T23:00Z") / 1000, 4).join()).to.equal("2030-03,2030-02,2030-01,2029-12");
    const texts = [0, 1e-7, 0.01234, 3086.4].map((hours) => hoursText(hours, "en"));
    expect(texts).to.deep.equal(["0", "< 0.001", "0.0123", "3,086"]);
  });

  it("names users, machines and former machines", () => {
    const names = namesIn({
      users: [{ name: "alice", accounts: ["a", "b"] }],
      machines: [{ name: "oak", owner: "b", operator: "c" }],
      formerMachines: [{ name: "elm", owner: "d", operator: "c" }],
    });
    expect(Object.fromEntries(names)).to.deep.equal({ a: "alice", b: "alice", c: "oak", d: "elm" });
  });
});

describe("logs in the web app", () => {
  const line = (task, text, isPartial = false) => ({ task, run: 1, kind: "line", text, isPartial });
  const end = (task, exitCode) => ({ task, run: 1, kind: "end", exitCode });
  function collected(entries) {
    const logs = new RunLogs();
    for (const entry of entries) logs.add(entry);
    return logs;
  }

  it("replace a progress bar, and keep gaps and each run apart", () => {
    const gap = { task: 0, run: 1, kind: "gap", bytes: 7 };
    const { runs } = collected([line(0, "1%", true), line(0, "100%"), gap, { ...line(0, "5%", true), run: 2 }]);
    expect(runs[0]).to.deep.include({ lines: ["100%", 7], partial: undefined, isCut: false });
    expect(runs[1]).to.deep.include({ lines: [], partial: "5%" });
  });

  it("keep the end of a log with many or long lines", () => {
    const many = Array.from({ length: KEPT.lines + 5 }, (_, at) => line(0, String(at)));
    const { runs } = collected([...many, ...Array(30).fill(line(1, "x".repeat(KEPT.characters / 20)))]);
    expect([runs[0].lines[0], runs[0].isCut, runs[1].lines.length]).to.deep.equal(["5", true, 20]);
  });

  it("keep failed and unfinished runs of a large job, and count the others", () => {
    const ends = Array.from({ length: KEPT.runs + 9 }, (_, at) => end(at + 1, at === 2 ? 1 : 0));
    const { runs, omitted } = collected([line(0, "running"), ...ends]);
    expect([runs[0].task, runs[1].task, runs.length, omitted]).to.deep.equal([3, 0, KEPT.runs, 10]);
  });
});

describe("a chart of a machine's use", () => {
  it("draws from zero to the machine's size, and leaves a gap where nothing was reported", () => {
    const points = [595, 585, 565, 15, 5].map((age, index) => [age, 4 * index] as const);
    expect(trendOf(points, 600, 16)).to.deep.equal({
      current: 16,
      mean: 8,
      peak: 16,
      line: "M0 100L5 100L15 75L35 50M575 25L585 25L595 0",
      area: "M0 100L5 100L15 75L35 50V100H0ZM575 25L585 25L595 0V100H575Z",
    });
  });

  it("does not pass an old sample off as the current use", () => {
    expect(trendOf([[40, 90]], 600, 100)).to.include({ current: undefined, peak: 90 });
    expect(trendOf([], 600, 100)).to.equal(undefined);
  });
});
