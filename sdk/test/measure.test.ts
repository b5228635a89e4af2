import { expect } from "chai";
import { mixer, mixerInput } from "../../test/lib/programs.ts";
import { LocalRuntime } from "../src/node/local-runtime.ts";
import type { MeasuringProgress } from "../src/requester/local/measure.ts";
import type { TaskRuntime } from "../src/requester/local/runtime.ts";
import type { EstimateOptions } from "../src/requester/options.ts";
import { peekInputs, type TaskInput } from "../src/requester/plan/inputs.ts";
import { MEASURED_TASKS, Measuring } from "../src/requester/plan/measuring.ts";
import { loadProgram } from "../src/requester/plan/program.ts";

/** An input of so many turns, and of so many bytes. */
function input(turns: number, bytes = 16): Uint8Array {
  const padded = new Uint8Array(bytes);
  padded.set(mixerInput(turns, 1));
  return padded;
}

async function measure(inputs: readonly TaskInput[], options: EstimateOptions = {}, runtime?: TaskRuntime) {
  const measuring = new Measuring(await loadProgram(mixer, undefined), options, runtime);
  const { first, all, sizes } = await peekInputs(inputs, MEASURED_TASKS, "mixer", 0);
  await measuring.first(first);
  for await (const _ of all);
  return measuring.largest(sizes());
}

const ENDLESS = input(-1);

describe("measuring a job", function () {
  const local = new LocalRuntime();
  after(() => local.stop());
  this.timeout(120_000);
  const stepsOf = async (turns: number) => (await measure([input(turns)]))?.maxSteps ?? 0n;

  it("runs the largest input beside the first ones, and lets it count as one among all", async () => {
    const [small, large] = [await stepsOf(1_000), await stepsOf(400_000)];
    const inputs = Array.from({ length: 100 }, (_, task) => (task === 57 ? input(400_000, 6_400) : input(1_000)));
    const measured = await measure(inputs);
    expect(measured?.results?.map(({ task }) => task)).to.deep.equal([0, 1, 2, 3, 4, 5, 6, 7, 57]);
    expect(measured).to.include({ tasks: 9, maxSteps: large, cut: false });
    expect(Number(measured?.meanSteps)).to.be.closeTo(Number(99n * small + large) / 100, 1);
  });

  it("takes the last of inputs of one size, runs none twice, and reads no other file", async () => {
    const read: number[] = [];
    const files = (count: number) =>
      Array.from({ length: count }, (_, task) => ({
        size: 16,
        arrayBuffer: async () => {
          read.push(task);
          return input(1 + task).buffer as ArrayBuffer;
        },
      }));
    await measure(files(20));
    expect(read.splice(0)).to.deep.equal([0, 1, 2, 3, 4, 5, 6, 7, 19]);
    await measure(files(3));
    expect(read).to.deep.equal([0, 1, 2]);
  });

  it("runs a long task to its end, and says so", async () => {
    const [one, each] = [await stepsOf(1), (await stepsOf(2)) - (await stepsOf(1))];
    const turns = 2_100_000_000n / each;
    const told: MeasuringProgress[] = [];
    const measured = await measure([input(Number(turns))], { onMeasuring: (now) => told.push(now) }, local);
    expect(measured).to.include({ maxSteps: one + (turns - 1n) * each, cut: false });
    expect(told[0]).to.deep.equal({ task: 0, seconds: 0, mostSteps: 2n ** 40n - 1025n, isOver: false });
    expect(told.at(-1)).to.include({ isOver: true });
  });

  it("gives up a task at the most steps that the job allows, which is a failure then", async () => {
    const measured = await measure([ENDLESS, ENDLESS], { limits: { seconds: 1 } });
    expect(measured).to.deep.include({ tasks: 1, cut: true, results: [] });
    expect(measured?.failures?.map(({ trap }) => trap)).to.deep.equal(["outOfSteps"]);
  });

  it("refuses a task that uses up what the market allows, however much time is named", async () => {
    // All of these steps take minutes.
    const soonOver: TaskRuntime = {
      threads: 1,
      run: (task) => local.run({ ...task, limits: { ...task.limits, steps: 100_000n } }),
    };
    const error = await measure([input(1), ENDLESS], { limits: { seconds: 86_400 } }, soonOver).catch((one) => one);
    expect(error).to.deep.include({ code: "TASK_TOO_LONG", details: { task: 1, steps: 2n ** 40n - 1025n } });
    expect(error.hint).to.match(
      /`conun job run`.*`--budget`.*`checkpoints = true`. Quorum jobs.*`--prepaid`.*no checkpoints/,
    );
  });

  it("is interrupted in the middle of a task that never ends", async () => {
    const abort = new AbortController();
    const onMeasuring = ({ seconds }: MeasuringProgress) => seconds > 0 && abort.abort(new Error("enough"));
    const options = { onMeasuring, signal: abort.signal };
    expect(await measure([ENDLESS], options, local).catch(({ message }) => message)).to.equal("enough");
  });
});
