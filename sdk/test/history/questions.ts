import type { ClientDeployment } from "../../src/client/client.ts";
import type { ListPlace } from "../../src/history/page.ts";
import type { HistoryOptions } from "../../src/history/questions.ts";
import { type Address, type Client, History, type JobId } from "../../src/index.ts";
import type { World } from "./world.ts";

/** What questions about a {@link World} name. */
export interface Names {
  readonly worker: Address;
  readonly watcher: Address;
  /** Posted one job alone. */
  readonly stranger: Address;
  readonly refuted: JobId;
  /** A job with others before and after it. */
  readonly middle: ListPlace;
  /** A time with something before and after it. */
  readonly from: number;
}

/** One question, to whom the options say. */
export type Ask = (options: HistoryOptions) => Promise<object>;

/** The names in a world. */
export async function namesIn({ worker, watcher, expired, refuted }: World): Promise<Names> {
  const { jobId } = refuted.ref;
  const address = (client: Client): Address => client.address as Address;
  const { jobs } = await new History(worker).jobs({ source: "chain" });
  const job = jobs.find(({ id }) => id === jobId);
  if (job === undefined) throw new Error("the refuted job is not on the chain");
  const middle = { id: job.id, block: job.block };
  const accounts = { worker: address(worker), watcher: address(watcher), stranger: address(expired.requester) };
  return { ...accounts, refuted: jobId, middle, from: job.postedAt };
}

/** Questions to which both sources have to give the same answer, but for what only one of them can know. */
export function questionsOf(history: History, names: Names): Readonly<Record<string, Ask>> {
  const { worker, watcher, stranger, refuted, middle, from } = names;
  return {
    "all jobs": (options) => history.jobs(options),
    "jobs of one requester": (options) => history.jobs({ ...options, requester: stranger }),
    "jobs since then": (options) => history.jobs({ ...options, since: from }),
    "the newest job": (options) => history.jobs({ ...options, first: 1 }),
    "the next page of jobs": (options) => history.jobs({ ...options, first: 1, after: middle }),
    "earnings of an owner": (options) => history.earnings({ ...options, owner: worker }),
    "earnings of an operator": (options) => history.earnings({ ...options, operator: worker }),
    "earnings since then": (options) => history.earnings({ ...options, owner: worker, from }),
    "earnings of nobody": (options) => history.earnings({ ...options, owner: stranger }),
    "prices of a day": (options) => history.prices(options),
    "prices of six minutes": (options) => history.prices({ ...options, hours: 0.1 }),
    "all disputes": (options) => history.disputes(options),
    "disputes about a job": (options) => history.disputes({ ...options, jobId: refuted, challenger: watcher }),
    "the newest dispute": (options) => history.disputes({ ...options, first: 1 }),
  };
}

/** What a real subgraph answered about a {@link World}, and what the chain's events said: `record.ts` writes it. */
export interface Recorded {
  readonly deployment: ClientDeployment;
  readonly names: Names;
  /** The chain's newest block, as its node gives it. */
  readonly block: { readonly number: string };
  readonly exchanges: readonly Exchange[];
  readonly answers: Readonly<Record<string, object>>;
}

/** One query, by its name, and the subgraph's answer. */
export interface Exchange {
  readonly query: string;
  readonly variables: object;
  readonly answer: object;
}

/** Where that is. */
export const RECORDED = new URL("recorded.json", import.meta.url);

/** What both sources can know, bigints as text. */
export const common = (answer: object): object =>
  JSON.parse(
    JSON.stringify(answer, (key, value: unknown) =>
      key === "name" || key === "cursor" ? undefined : typeof value === "bigint" ? `${value}n` : value,
    ),
  );
