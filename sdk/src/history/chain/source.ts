import { abortable } from "../../abort.ts";
import type { Client } from "../../client/client.ts";
import { timesOf } from "../../client/events/times.ts";
import { readContract } from "../../client/read.ts";
import { useEconomy } from "../../extensions/history.ts";
import type { MarketEvent } from "../../protocol/events.ts";
import type { Address, JobId } from "../../protocol/primitives.ts";
import { isProvable } from "../../protocol/slots.ts";
import type { JobState } from "../../protocol/state.ts";
import { getJobState } from "../../requester/track/job-state.ts";
import type { ChronicleOptions } from "../options.ts";
import type { PastDispute } from "../questions.ts";
import { type Contests, contestsOf } from "./contests.ts";
import { readDisputes } from "./disputes.ts";
import { type Ledger, ledgerOf } from "./ledger.ts";
import { type Log, LogKeeper } from "./log.ts";

/** What the latest events of a deployment come to. */
export interface Past extends Ledger, Contests, Pick<Log, "events"> {}

/** What the chain says of a job beside its state. */
export interface JobFacts {
  readonly isProvable: boolean;
  /** Wei that claims hold of its budget. */
  readonly reserved: bigint;
  /** Its newest games. */
  readonly games: readonly PastDispute[];
  /** Unix seconds by the numbers of blocks. */
  readonly times: ReadonlyMap<number, number>;
}

/** The chain, as the questions of a chronicle ask it. All throw `CHAIN_UNAVAILABLE`. */
export class ChainSource {
  readonly client: Client;
  readonly #keeper: LogKeeper;
  readonly #onTold: ChronicleOptions["onTold"];
  #past: Past | undefined;

  constructor(client: Client, onTold: ChronicleOptions["onTold"]) {
    useEconomy(); // the log has the events of all contracts
    this.client = client;
    this.#keeper = new LogKeeper(client);
    this.#onTold = onTold;
  }

  /** The events of the last days: five at least, 20,000 events at most. */
  async log(signal: AbortSignal): Promise<Log> {
    const log = await abortable(this.#keeper.now(), signal);
    this.#onTold?.({ from: "chain", time: log.time });
    return log;
  }

  /** Jobs, attempts and games of that log. */
  async past(signal: AbortSignal): Promise<Past> {
    const { events } = await this.log(signal);
    if (this.#past?.events !== events) {
      this.#past = { events, ...ledgerOf(events), ...contestsOf(events, this.client.deployment.market) };
    }
    return this.#past;
  }

  /** Wei of CON that an address holds. */
  balance(address: string, signal: AbortSignal): Promise<bigint> {
    return readContract(this.client, "token", "balanceOf", { account: address as Address }, { signal });
  }

  /** One job, however old it is; undefined if there is none. @param from An older state to go on from. */
  job(id: string, from: JobState | undefined, signal: AbortSignal): Promise<JobState | undefined> {
    return getJobState(this.client, { jobId: id as JobId, from, signal }).catch((error: unknown) => {
      if (error instanceof Error && "code" in error && error.code === "JOB_UNKNOWN") return undefined;
      throw error;
    });
  }

  /** @param timed Events whose times are wanted. @param first Games at most. */
  async jobFacts(job: JobState, timed: readonly MarketEvent[], first: number, signal: AbortSignal): Promise<JobFacts> {
    const { jobId, spec, timeline } = job;
    const isContested = timeline.some(({ name }) => name === "ResultContested");
    const [{ reserved }, times, read] = await Promise.all([
      readContract(this.client, "market", "job", { jobId }, { signal }),
      timesOf(this.client, timed, signal),
      isContested ? readDisputes(this.client, { jobId, resolver: spec.resolver, first, signal }) : undefined,
    ]);
    return { isProvable: isProvable(spec), reserved, times, games: read?.value.disputes ?? [] };
  }
}
