// How many jobs end entirely right beside a worker that is wrong in a tenth of its results. It runs the samplers as the spot
// checker does; one wrong result that is drawn corrects all of them.
import { checksFor } from "../../sdk/src/requester/verify/confidence.ts";
import { CHECKED_SHARE, Sampling } from "../../sdk/src/requester/verify/sampling.ts";
import { WorkerSamples } from "../../sdk/src/requester/verify/worker-samples.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { seeded } from "../lib/seeded.ts";

const JOBS = 50_000;
const TASKS = 1_000;
const WORKERS = 3;
/** As in `bench checks`. */
const BATCH_SIZE = Math.ceil(TASKS / 12);
const WRONG_SHARE = 0.1;
const CONFIDENCE = 0.99;

interface Reader {
  readonly confidence?: number;
  /** Whether it holds each batch back until its checks have passed. */
  readonly waits?: boolean;
}

interface Outcome {
  readonly isRight: boolean;
  /** Tasks that were drawn, without the corrections. */
  readonly drawn: number;
}

function play({ confidence, waits = false }: Reader, random: () => number): Outcome {
  const sampling = new Sampling({ taskCount: BigInt(TASKS), batchSize: BATCH_SIZE }, CHECKED_SHARE, random);
  const samples = confidence === undefined ? undefined : new WorkerSamples<number>(checksFor(confidence), random);
  const faulty = Math.floor(random() * WORKERS);
  const [wrong, drawn] = [new Set<number>(), new Set<number>()];
  for (let batch = 0; batch * BATCH_SIZE < TASKS; batch++) {
    const worker = batch % WORKERS;
    const [first, end] = [batch * BATCH_SIZE, Math.min(TASKS, (batch + 1) * BATCH_SIZE)];
    for (let task = first; task < end; task++) {
      if (worker === faulty && random() < WRONG_SHARE) wrong.add(task);
      samples?.add(`${worker}`, () => task);
    }
    const usual = sampling.arrived(`${worker}`, batch, new Array<boolean>(end - first).fill(false), waits);
    for (const task of [...usual, ...(samples?.draw(waits ? 1 : end / TASKS) ?? [])]) drawn.add(task);
  }
  return { isRight: wrong.size === 0 || [...wrong].some((task) => drawn.has(task)), drawn: drawn.size };
}

function rowsOf(name: string, reader: Reader): [right: Row, checked: Row] {
  const random = seeded(name);
  const outcomes = Array.from({ length: JOBS }, () => play(reader, random));
  const right = outcomes.filter(({ isRight }) => isRight).length / JOBS;
  const checked = outcomes.reduce((sum, { drawn }) => sum + drawn, 0) / JOBS / TASKS;
  const error = Math.sqrt((right * (1 - right)) / JOBS);
  const note = `${JOBS} jobs; standard error ${error.toPrecision(1)}`;
  return [
    {
      name: `${name}_right_share`,
      value: Number(right.toFixed(4)),
      unit: "of the jobs",
      goal: reader.confidence ?? null,
      note,
    },
    { name: `${name}_checked_share`, value: Number(checked.toFixed(3)), unit: "of the tasks", goal: null },
  ];
}

export async function confidenceRows({ log }: BenchContext): Promise<Row[]> {
  log(`sampling ${JOBS} jobs for each of three readers`);
  const [usual] = rowsOf("default", {});
  return [
    ...rowsOf("confident", { confidence: CONFIDENCE }),
    ...rowsOf("confident_waiting", { confidence: CONFIDENCE, waits: true }),
    usual,
  ];
}
