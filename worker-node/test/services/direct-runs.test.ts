import { expect } from "chai";
import { useFakeClock } from "../../../test/lib/fake-clock.ts";
import { Computer } from "../../src/runtime/computer.ts";
import { poolExecute } from "../../src/runtime/execute.ts";
import { DirectRun } from "../../src/services/streams/direct-run.ts";
import { HeldRuns } from "../../src/services/streams/held-runs.ts";

const limits = { steps: 100n, pages: 1n, outputBytes: 10n };
const TASK = { jobId: "job", programId: "program", index: 0n, input: Uint8Array.of(1), limits };
const HALTED = { kind: "halted", code: 0, output: new Uint8Array(), steps: 40n };

function start(run, onNeedsJob = () => undefined): DirectRun {
  const direct = new DirectRun(
    { ...TASK, executable: { run } },
    { computer: new Computer(poolExecute({}), 1), onNeedsJob },
  );
  direct.computed.catch(() => undefined);
  return direct;
}

describe("a task that runs before its seal", () => {
  const clock = useFakeClock();

  it("answers only a task that must have the same outcome", async () => {
    const [halted, trapped] = [start(async () => HALTED), start(async () => ({ ...HALTED, kind: "trapped" }))];
    const within = (changed) => ({ ...TASK, limits: { ...limits, ...changed } });
    const lower = within({ steps: 40n });
    expect([halted.answers(TASK), halted.answers(lower)]).to.deep.equal([true, false]);
    await Promise.all([halted.computed, trapped.computed]);
    expect([halted.answers(lower), trapped.answers(lower)]).to.deep.equal([true, false]);
    const others = [
      { ...TASK, programId: "other" },
      { ...TASK, input: Uint8Array.of(2) },
      ...[{ steps: 39n }, { pages: 2n }, { outputBytes: 9n }].map(within),
    ];
    expect(others.filter((task) => halted.answers(task))).to.deep.equal([]);
  });

  it("gives its job the end of its log so far, the rest of it, and its files", async () => {
    const events = [];
    const run = async ({ onLog, storeFiles }) => {
      onLog(Buffer.alloc(40_000));
      onLog(Buffer.alloc(40_000));
      await storeFiles(["model"], {});
      onLog(Buffer.alloc(3));
      return { ...HALTED, peakMemoryBytes: 7 };
    };
    const result = await start(run, () => events.push("needs a job")).continuation.run({
      onLog: ({ length }, skipped) => events.push([skipped, length]),
      storeFiles: async (paths) => events.push(paths),
    });
    expect(events).to.deep.equal(["needs a job", [80_000 - 65_536, 65_536], ["model"], [0, 3]]);
    expect(result).to.deep.equal({ ...HALTED, peakMemoryBytes: 7 });
  });

  it("is ended after a minute, which uses up the requester's credit", async () => {
    const held = new HeldRuns(1);
    let running: AbortSignal;
    held.add(
      0,
      start(({ signal }) => {
        running = signal;
        return new Promise(() => undefined);
      }),
    );
    await clock.advance(59_000);
    expect([held.expire(false), running.aborted, held.hasCredit]).to.deep.equal([false, false, true]);
    await clock.advance(2_000);
    expect([held.expire(false), running.aborted, held.hasCredit]).to.deep.equal([true, true, false]);
  });
});
