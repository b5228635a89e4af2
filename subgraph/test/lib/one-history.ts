import { type Address, type Client, createClient, History, type HistorySource, type JobId } from "@conun/sdk";
import {
  account,
  Chronicle,
  course,
  dispute,
  disputes,
  events,
  type Happening,
  job,
  jobNews,
  jobsPage,
  type Question,
  work,
  workers,
} from "@conun/sdk/history";
import { expect } from "chai";
import * as fc from "fast-check";
import { chainTime, travel } from "../../../test/lib/dispute/time.ts";
import type { Indexed } from "./indexed.ts";
import { Crowd, markets, type Plan } from "./random-market.ts";

const HOUR = 3600;
/** What manifests say, which only a subgraph reads; and what an answer says of itself. */
const ONE_SIDED = new Set(["name", "names", "jobName", "programBytes", "source", "cursor"]);

/** An answer without that. */
function common(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(common);
  if (value instanceof Map) return common(Object.fromEntries(value));
  if (typeof value === "bigint") return `${value}n`;
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, one]) => (ONE_SIDED.has(key) ? [] : [[key, common(one)]])),
  );
}

/** An event with its plain fields as text, which is how a subgraph writes numbers. */
function plain({ name: event, job: _, values, ...place }: Happening): object {
  const fields = Object.entries(values).filter(([, value]) => typeof value !== "object");
  return {
    event,
    ...place,
    ...Object.fromEntries(fields.map(([key, value]) => [`.${key}`, String(value).toLowerCase()])),
  };
}

/** Puts every question to both sources, which keep what they have read from one time to the next. */
export class BothSources {
  readonly chronicle: Chronicle;
  readonly #indexed: Indexed;
  readonly #history: History;
  readonly #jobs = new Map<string, ReturnType<typeof job>>();

  private constructor(indexed: Indexed, client: Client) {
    this.#indexed = indexed;
    this.#history = new History(client);
    this.chronicle = new Chronicle({
      deployment: client.deployment,
      subgraph: client.subgraph,
      client: async () => client,
    });
  }

  static async of(indexed: Indexed): Promise<BothSources> {
    const { market } = indexed;
    const client = await createClient({
      rpc: market.node.url,
      deployment: market.deployment,
      subgraph: await indexed.url,
    });
    market.defer(() => client.close());
    return new BothSources(indexed, client);
  }

  /** @param newest How many of the newest jobs and disputes are asked about one by one. */
  async expectEqual(newest: number): Promise<void> {
    await this.#indexed.caughtUp();
    const now = await chainTime(this.#indexed.market);
    const { rows } = await this.#same("jobs", jobsPage({}, 1000));
    const ids = rows.slice(0, newest).map(({ id }) => id);
    const [last] = rows;
    await this.#same("the next jobs", jobsPage({ requester: last?.requester }, 2, last));
    await this.#same("open jobs", jobsPage({ openAt: now }, 1000));
    await this.#same("new jobs", jobNews({}, { since: rows[1]?.block ?? 0, ids, first: 10 }));
    for (const id of ids) {
      const question = this.#jobs.get(id) ?? job(id);
      this.#jobs.set(id, question);
      await this.#same(`job ${id}`, question);
    }
    await this.#same("work", work());
    for (const hours of [0, 10, 100]) await this.#same(`the course ${hours} hours later`, course(now + hours * HOUR));
    const all = await this.#same("disputes", disputes(1000));
    for (const { id } of [...all.disputes.slice(0, newest), ...all.requests.slice(0, newest)])
      await this.#same(`dispute ${id}`, dispute(id));
    const owners = (await this.#same("workers", workers())).map(({ id }) => id);
    const periods = (first: number) => ({ starts: [first - 1, first + HOUR, now + HOUR] });
    for (const id of [...owners, last?.requester ?? ""]) await this.#same(`account ${id}`, account(id, periods));
    const page = await this.#same("events", events({ first: 300 }), plain);
    await this.#same("older events", events({ first: 30, before: page[20] }), plain);
    await this.#same(
      "events of a time",
      events({ first: 30, from: page[200]?.time, until: now, names: ["Slashed", "BatchSettled"] }),
      plain,
    );
    for (const about of [ids[0], all.disputes[0]?.jobId, owners[0]])
      await this.#same(`events about ${about}`, events({ first: 100, about }), plain);
    const history = this.#history;
    const past = async (source: HistorySource) => [
      await history.jobs({ source }),
      await history.prices({ source, hours: 1000 }),
      await history.disputes({ source }),
      await history.disputes({ source, jobId: all.disputes[0]?.jobId as JobId }),
      await history.earnings({ source, owner: owners[now % owners.length] as Address, from: page[200]?.time }),
    ];
    expect(common(await past("chain")), "what History says").to.deep.equal(common(await past("subgraph")));
  }

  /** Lives random markets one after the other, and compares while work is under way and after it. */
  async expectEqualOnRandomMarkets(runs: number, ...first: readonly (readonly Plan[])[]): Promise<void> {
    const { market } = this.#indexed;
    const crowd = await Crowd.gather(market);
    const property = fc.property(markets, async ({ plans, hours }) => {
      const end = await crowd.begin(plans);
      await this.expectEqual(plans.length);
      await end();
      await travel(market, hours * HOUR);
      await this.expectEqual(plans.length + 1);
    });
    const examples = first.map((plans): [{ plans: Plan[]; hours: number }] => [{ plans: [...plans], hours: 0 }]);
    // The chain does not go back: a market cannot be made smaller and tried again.
    await fc.assert(property, { numRuns: runs + first.length, examples, endOnFailure: true });
  }

  async #same<T>(what: string, question: Question<T>, each?: (event: Happening) => object): Promise<T> {
    const { signal } = new AbortController();
    const [told, read] = await Promise.all([
      this.chronicle.ask(question, signal, "subgraph"),
      this.chronicle.ask(question, signal, "chain"),
    ]);
    const form = (answer: T): unknown => (each === undefined ? common(answer) : (answer as Happening[]).map(each));
    expect(form(read), what).to.deep.equal(form(told));
    return told;
  }
}
