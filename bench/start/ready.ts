import { con, type NamedProgram } from "@conun/sdk";
import { Market, STAKE } from "../../test/lib/market.ts";
import { until } from "../../test/lib/until.ts";
import { median, round } from "../lib/figures.ts";
import type { BenchContext, Row } from "../lib/report.ts";

const ROUNDS = 3;
const HAS_RUN = "job is ready to work on";

/** A worker is started while a job waits that it has never seen. The first time it fetches the engine, which is not counted. */
export async function readyRows(program: NamedProgram, { log, signal }: BenchContext): Promise<Row[]> {
  await using stage = new AsyncDisposableStack();
  const market = await Market.open();
  stage.defer(() => market.stop().finally(() => market.remove()));
  const requester = await market.requester(con("100"));
  const worker = await market.hire({ name: "worker", proofs: STAKE });
  const times: number[] = [];
  for (let turn = 0; turn <= ROUNDS; turn++) {
    const job = await requester.map(program, [`${turn}`], { signal });
    const hasRun = () => worker.log.split("\n").find((line) => line.includes(HAS_RUN) && line.includes(job.id));
    const began = performance.now();
    await worker.start();
    await until("the worker has run a task", async () => hasRun(), { context: () => worker.log });
    times.push((performance.now() - began) / 1000);
    log(`ready after ${times.at(-1)?.toFixed(1)} s`);
    await job.settle({ signal });
    await worker.stop();
  }
  const note = `median of ${ROUNDS}: from the start of a worker's process to the end of its first task with pandas`;
  return [{ name: "ready_s", value: round(median(times.slice(1))), unit: "s", goal: 15, note }];
}
