import { windowSeconds } from "@conun/sdk/protocol";
import { withDev } from "../lib/dev.ts";
import { round } from "../lib/figures.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { atHome, throughMarket, type Work } from "./timing.ts";
import { amountFor, countInJavaScript, countInPython, example, loop, option, some, text } from "./work.ts";

/** @param scale Part of the work that is done. */
export type Part = (context: BenchContext, scale: number) => Promise<Row[]>;

/** A job on a network of its own, whose tasks all have to end well. */
async function mapped(work: Work, context: BenchContext) {
  const came = await withDev(0, (conun) => throughMarket(conun, work, context));
  if (came.results.some(isFailure)) throw new Error(`tasks of ${work.program.name} failed`);
  return came;
}

const isFailure = ({ kind, code }: { kind: string; code: number }): boolean => kind !== "halted" || code !== 0;

/** 5,000 texts of 26.5 million steps each, until all results are here, against a plain loop on all cores. */
export const small: Part = async (context, scale) => {
  const program = await countInJavaScript();
  const words = await amountFor(26.5e6, program, (amount) => text(0, amount), context);
  const work = { program, inputs: some(5_000 * scale, (task) => text(task, words)) };
  const { seconds, results } = await atHome(work, context);
  context.log(`${results.length} tasks of ${results[0]?.steps} steps in a loop: ${seconds.toFixed(1)} s`);
  const { all } = await mapped(work, context);
  return [{ name: "small_over_loop", value: round(all / seconds), unit: "times a loop on all cores", goal: 1.15 }];
};

/** 12 options in Python, of 1.1 x 10^9 steps each. */
export const first: Part = async (context, scale) => {
  const program = await option();
  const paths = await amountFor(1.1e9 * scale, program, (amount) => `${amount} 100`, context);
  const came = await mapped({ program, inputs: some(12, (task) => `${paths} ${100 + 2 * task}`) }, context);
  return [
    { name: "first_result_s", value: round(came.first), unit: "s", goal: 6 },
    { name: "all_results_s", value: round(came.all), unit: "s", goal: 15 },
  ];
};

/** Ten texts of 3 KB, but for one that is 400 times as large. */
export const uneven: Part = async (context, scale) => {
  const words = Math.ceil(600 * scale);
  const work = {
    program: await countInPython(),
    inputs: some(10, (task) => text(task, task === 8 ? 400 * words : words)),
  };
  const { results } = await withDev(0, (conun) => throughMarket(conun, work, context));
  return [{ name: "uneven_failed", value: results.filter(isFailure).length, unit: "tasks", goal: 0 }];
};

/** The web app's picture, in 24 tiles. */
export const picture: Part = async (context, scale) => {
  const work = { program: await example("landscape"), inputs: some(24 * scale, (task) => `${task + 1}`) };
  return [{ name: "picture_s", value: round((await mapped(work, context)).all), unit: "s", goal: 10 }];
};

/** 40 tasks, and one liar among three workers: results that are not what they are at home, once all are here. */
export const wrong: Part = async (context) => {
  const work = { program: await example("primes"), inputs: some(40, (task) => `${100_000 + 1_000 * task}`) };
  const home = await atHome(work, context);
  const { results } = await withDev(1, (conun) => throughMarket(conun, work, context));
  const left = home.results.filter(
    ({ output }, task) => !Buffer.from(output).equals(results[task]?.output ?? Buffer.alloc(0)),
  );
  const note = `${results.filter(({ check }) => check === "corrected").length} were corrected`;
  return [{ name: "wrong_left", value: left.length, unit: "results", goal: 0, note }];
};

/** One task of 10^10 steps, against its time at home. */
export const long: Part = async (context, scale) => {
  const program = await loop();
  const work = { program, inputs: [`${await amountFor(1e10 * scale, program, String, context)}`] };
  const home = await atHome(work, context);
  context.log(`${home.results[0]?.steps} steps at home: ${home.seconds.toFixed(1)} s`);
  return withDev(0, async (conun) => {
    const { job, first: here, all, seconds } = await throughMarket(conun, work, context);
    await job.wait({ signal: context.signal });
    const unit = "times its time at home";
    const theirs = `computed while measuring; a worker's came after ${round(all / home.seconds)} times`;
    const note = `with a window of ${windowSeconds(job.spec, home.results[0]?.steps)} s`;
    return [
      { name: "long_over_local", value: round(here / home.seconds), unit, goal: 1.3, note: theirs },
      { name: "long_final_over_local", value: round(seconds() / home.seconds), unit, goal: 10, note },
    ];
  });
};
