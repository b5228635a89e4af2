import type { JobView } from "@conun/sdk/history";
import type { JSX } from "preact";
import type { CellState } from "../../core/cells.ts";
import { wholeNumber } from "../../core/format.ts";
import { countTasks, freeOf, isFinished, situationOf } from "../../core/job.ts";
import { reader } from "../../data/conun.ts";
import { Con } from "../../parts/amount.tsx";
import { jobWords as t } from "../../text/job.ts";
import { language } from "../../text/language.ts";
import { account } from "../../wallet/account.ts";
import { Act } from "../../wallet/act.tsx";
import { Exact } from "../../wallet/exact.tsx";

interface OwnerProps {
  readonly job: JobView;
  readonly states: readonly CellState[];
  readonly reload: () => void;
}

/** What whoever posted a job can do with it: add money, stop it, have the rest back. For others there is nothing. */
export function OwnerActions({ job, states, reload }: OwnerProps): JSX.Element | null {
  const { id, budget, isClosed, isProvable, requester, postedBlock } = job;
  if (account.value?.address.toLowerCase() !== requester.toLowerCase()) return null;
  const counts = countTasks(job, states);
  const isDone = isFinished(situationOf(counts));
  const attach = { fromBlock: postedBlock };
  const settle = async (): Promise<void> => {
    const [{ approve }, free] = await Promise.all([import("../../wallet/approve.tsx"), freeNow(id)]);
    const lines = [[t.stopBack, <Con key="back" wei={free} />]] as const;
    await approve({ title: t.settle, lines, note: t.settleNote, act: t.settle }, async (conun) =>
      (await conun.attach(id as `0x${string}`, attach)).settle(),
    );
  };
  const stop = async (): Promise<void> => {
    const [{ approve }, free] = await Promise.all([import("../../wallet/approve.tsx"), freeNow(id)]);
    const running = counts.working + counts.shown;
    const lines = [
      [t.stopBack, <Con key="back" wei={free} />],
      [t.stopRunning, t.stopPieces(wholeNumber(running, language.value))],
    ] as const;
    await approve({ title: t.stopJob, lines, note: t.stopNote, act: t.stopJob }, async (conun) =>
      (await conun.attach(id as `0x${string}`, attach)).cancel(),
    );
  };
  const stopNow = async (): Promise<void> => {
    const [{ approve }, free] = await Promise.all([import("../../wallet/approve.tsx"), freeNow(id)]);
    const lines = [[t.stopBack, <Con key="back" wei={free} />]] as const;
    await approve({ title: t.stopNow, lines, note: t.stopNowNote, act: t.stopNow }, async (conun) =>
      (await conun.attach(id as `0x${string}`, attach)).cancel({ now: true }),
    );
  };
  return (
    <>
      {isDone || isClosed || !isProvable ? null : (
        <Act kind="button quiet small" label={t.addBudget} run={() => addBudget(job)} done={reload} />
      )}
      {isDone || isClosed ? null : <Act kind="button quiet small" label={t.stopJob} run={stop} done={reload} />}
      {counts.working > 0 ? <Act kind="button quiet small" label={t.stopNow} run={stopNow} done={reload} /> : null}
      {isDone && freeOf(budget) > 0n ? <Act kind="button small" label={t.settle} run={settle} done={reload} /> : null}
    </>
  );
}

/** Wei that come back at once when a job is closed, read from the chain: what is agreed to rests on it. */
async function freeNow(id: string): Promise<bigint> {
  const [{ client }, { getJob, jobId }] = await Promise.all([reader(), import("@conun/sdk")]);
  return (await getJob(client, { jobId: jobId(id as `0x${string}`) })).free;
}

/** Asks how much, then has it agreed to. */
async function addBudget({ id, postedBlock }: JobView): Promise<void> {
  const [{ askAmount }, { approve }] = await Promise.all([
    import("../../wallet/ask-amount.tsx"),
    import("../../wallet/approve.tsx"),
  ]);
  const amount = await askAmount({ title: t.addBudget, lead: t.addLead });
  const lines = [[t.addBudget, <Exact key="add" amount={amount} />]] as const;
  await approve({ title: t.addBudget, lines, note: t.addLead, act: t.addBudget }, async (conun) =>
    (await conun.attach(id as `0x${string}`, { fromBlock: postedBlock })).fund(amount),
  );
}
