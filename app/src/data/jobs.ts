import { jobNews, jobsPage, type Question, SubgraphUnusable } from "@conun/sdk/history";
import { useEffect, useMemo } from "preact/hooks";
import type { JobsFilter } from "../core/jobs.ts";
import { chronicle } from "./history.ts";
import { JobsFeed, type JobsSource } from "./jobs-feed.ts";
import { chainTime } from "./now.ts";
import { type Query, useQuery } from "./query.ts";

const EVERY_MS = 5_000;
/** Times in a row that a subgraph may fail before the chain takes its place, which knows less of the past. */
const PATIENCE = 3;

/** The subgraph, and where that cannot be used the chain. */
function sourceOf({ isOpen, ...filter }: JobsFilter): JobsSource {
  // One that never answered is not waited for.
  let failures = PATIENCE - 1;
  const ask = async <T>(question: Question<T>, signal: AbortSignal): Promise<T> => {
    try {
      const answer = await chronicle().ask(question, signal, "subgraph");
      failures = 0;
      return answer;
    } catch (error) {
      if (!(error instanceof SubgraphUnusable) || ++failures < PATIENCE) throw error;
      return chronicle().ask(question, signal, "chain");
    }
  };
  const now = () => ({ ...filter, openAt: isOpen ? chainTime() : undefined });
  return {
    page: (after, first, signal) => ask(jobsPage(now(), first, after), signal),
    news: (question, signal) => ask(jobNews(now(), question), signal),
    // A subgraph has told all that it knows.
    names: async (ids, signal) => (failures < PATIENCE ? new Map() : (await import("./names.ts")).namesOf(ids, signal)),
  };
}

/** The jobs of a list, kept up to date while it is looked at. */
export function useJobs(filter: JobsFilter): { readonly feed: JobsFeed; readonly query: Query<true> } {
  const key = JSON.stringify(filter);
  const feed = useMemo(() => new JobsFeed(filter, sourceOf(filter)), [key]);
  useEffect(() => () => feed.close(), [feed]);
  return { feed, query: useQuery(`jobs ${key}`, (signal) => feed.look(signal), { every: EVERY_MS }) };
}
