import type { Address, PreparedRepost } from "@conun/sdk";
import type { JobView } from "@conun/sdk/history";
import type { Signal } from "@preact/signals";
import type { JSX } from "preact";
import { wholeNumber } from "../../core/format.ts";
import { network } from "../../data/network.ts";
import { keepPosted } from "../../data/posted.ts";
import { Con } from "../../parts/amount.tsx";
import { language } from "../../text/language.ts";
import { newWords } from "../../text/new.ts";
import { repostWords as t } from "../../text/repost.ts";
import { Closed } from "../../wallet/account.ts";
import { approve } from "../../wallet/approve.tsx";
import { Exact } from "../../wallet/exact.tsx";
import { ProblemNote } from "../new/problem.tsx";
import { WishFailed, Workshop } from "../new/workshop.ts";

/** What ends the measuring, as long as it runs. */
type Measuring = Signal<AbortController | undefined>;

const number = (n: number | bigint): string => wholeNumber(Number(n), language.value);

async function prepare(job: JobView, tasks: readonly number[], measuring: Measuring): Promise<PreparedRepost> {
  const [workshop, over] = [new Workshop(), new AbortController()];
  const { id, postedBlock, requester } = job;
  measuring.value = over;
  try {
    const wish = {
      wish: "repost",
      network: network(),
      requester: requester as Address,
      id,
      postedBlock,
      tasks,
    } as const;
    return await workshop.fulfil(wish, () => undefined, over.signal);
  } catch (error) {
    throw over.signal.aborted ? new Closed() : error;
  } finally {
    measuring.value = undefined;
    workshop.close();
  }
}

const Refusal = ({ message, hint }: { readonly message: string; readonly hint: string }): JSX.Element => (
  <p role="alert">
    <strong>{message}</strong> {hint}
  </p>
);

function Failure({ of: { problem } }: { readonly of: WishFailed }): JSX.Element {
  if (problem.problem === "sdk" && problem.code === "BALANCE_TOO_LOW") {
    return <Refusal message={t.poor} hint={newWords.nothingPaid} />;
  }
  return <ProblemNote of={problem} name="" money={newWords.nothingPaid} />;
}

/**
 * Measures tasks beside the page, and posts them again once the reader has agreed to the price.
 *
 * @returns The id of the job that runs them, or what says why there is none.
 * @throws Closed if the reader has stopped it.
 */
export async function repost(
  job: JobView,
  tasks: readonly number[],
  measuring: Measuring,
): Promise<string | JSX.Element> {
  const prepared = await prepare(job, tasks, measuring).catch((error: unknown) => {
    if (error instanceof WishFailed) return error;
    throw error;
  });
  if (prepared instanceof WishFailed) return <Failure of={prepared} />;
  if (prepared.kind === "posted") return prepared.jobId;
  if (prepared.kind === "endless") return <Refusal message={t.endless} hint={t.endlessHint} />;
  const { spec, cost, tried } = prepared.job;
  const [some, all] = [number(prepared.tasks.length), number(tasks.length)];
  const lines = [
    [t.tasks, some === all ? all : t.someOf(some, all)],
    [newWords.steps, number(spec.limits.steps)],
    [newWords.yourBudget, <Exact amount={spec.budget} />],
    [newWords.likely, <Con wei={cost.expected} />],
    [newWords.back, newWords.backNote],
  ] as const;
  const approval = { title: t.post, lines, note: newWords.approveNote, act: newWords.post };
  const { id } = await approve(approval, (conun) => conun.submit(prepared.job));
  await keepPosted(id, { tried });
  return id;
}
