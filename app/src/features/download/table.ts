import { csv } from "../../core/csv.ts";
import { endingOf } from "../../core/ending.ts";
import { batchCount, tasksOf } from "../../core/job.ts";
import { inputOf, type Output, outputOf } from "../../core/outputs.ts";
import { ResultTable } from "../../core/result-table.ts";
import { questionsOf } from "../../data/job-results.ts";
import { recallPosted } from "../../data/posted.ts";
import { downloadWords as t } from "../../text/download.ts";
import { findingWords } from "../../text/findings.ts";
import { type Download, type Saved, walk } from "./walk.ts";

/** One CSV file with a row for every task, also for those without a result: it lines up with the table that was posted. */
export async function write(download: Download): Promise<void> {
  const { job, take, signal } = download;
  const { input, result, remark, missing, elsewhere } = t;
  const ending = (output: Output): string | undefined =>
    endingOf(output) ?? (output.isStored ? t.stored(job.id) : undefined);
  const words = { input, result, remark, missing, elsewhere, ending };
  const table = new ResultTable((await recallPosted(job.id)) ?? {}, words);
  let next = 0;
  const add = async (results: readonly Saved[]): Promise<void> => {
    const byTask = new Map(results.map((one) => [one.index, one]));
    const [first] = tasksOf(job, next);
    const asked = await questionsOf(job, next++, signal);
    for (const [at, { region }] of asked.entries()) {
      const saved = byTask.get(first + at);
      const warning = saved?.caveat && findingWords[`${saved.caveat}Remark`];
      table.add(first + at, inputOf(region) ?? "", saved && outputOf(saved), warning);
    }
  };
  for await (const [batch, results] of walk(download)) {
    while (next < batch) await add([]);
    await add(results);
  }
  while (next < batchCount(job)) await add([]);
  take([new Blob([csv(table.rows())])], 1);
}
