import { getOwnerOf } from "../client/actions/registry/operators.ts";
import { contractAddress } from "../client/address.ts";
import type { Client } from "../client/client.ts";
import { ConunError } from "../errors/error.ts";
import { failure } from "../errors/failure.ts";
import { address, jobId } from "../protocol/primitives.ts";
import { type Place, startOf } from "./blocks.ts";
import { readDisputes } from "./chain/disputes.ts";
import { readEarnings } from "./chain/earnings.ts";
import { readJobs } from "./chain/jobs.ts";
import { readPrices } from "./chain/prices.ts";
import type { Read } from "./chain/read.ts";
import { summaryOf, threeDigits } from "./percentiles.ts";
import type {
  DisputesQuestion,
  EarningsQuestion,
  HistoryOptions,
  JobsQuestion,
  PastDisputes,
  PastEarnings,
  PastJobs,
  PastPrices,
  PricesQuestion,
  Provenance,
} from "./questions.ts";
import { askDeals, type Deal } from "./subgraph/deals.ts";
import { askDisputes } from "./subgraph/disputes.ts";
import { askEarnings } from "./subgraph/earnings.ts";
import { askJobs } from "./subgraph/jobs.ts";
import { askPrices } from "./subgraph/prices.ts";
import { lagOf } from "./subgraph/trust.ts";
import { openSubgraph, type SubgraphView } from "./subgraph/view.ts";
import type { Earner } from "./sums.ts";

/** Unix seconds of the year 5138: a time beyond it was given in milliseconds. */
const TOO_LATE = 1e11;

/** See `History.jobs`. */
export async function jobs(client: Client, question: JobsQuestion): Promise<PastJobs & Provenance> {
  if (question.requester !== undefined) address(question.requester, "requester");
  return answer(client, question, {
    subgraph: (view) => askJobs(view, question),
    chain: () => readJobs(client, question),
  });
}

/** See `History.earnings`. */
export async function earnings(client: Client, question: EarningsQuestion): Promise<PastEarnings & Provenance> {
  const { operator, from, signal } = question;
  if (operator !== undefined) address(operator, "operator");
  if (question.owner !== undefined) address(question.owner, "owner");
  if (from !== undefined && !(from >= 0 && from < TOO_LATE)) {
    throw failure("ARGUMENT_INVALID", `from: ${from} is not a time in unix seconds.`);
  }
  const owner = question.owner ?? (operator && (await getOwnerOf(client, { operator, signal })));
  if (owner === undefined) {
    throw failure("ARGUMENT_INVALID", operator ? `No owner has authorised ${operator}.` : "Name an owner or operator.");
  }
  const earner: Earner = { owner, operator, from };
  return answer(client, question, {
    subgraph: (view) => askEarnings(view, earner),
    chain: () => readEarnings(client, earner, question),
  });
}

/** See `History.prices`. */
export async function prices(client: Client, question: PricesQuestion): Promise<PastPrices & Provenance> {
  const { hours = 24 } = question;
  if (!(hours > 0)) throw failure("ARGUMENT_INVALID", `hours: ${hours} is not a time.`);
  return answer(client, question, {
    subgraph: async (view) => ({ hours, ...summaryOf(await askPrices(view, startOf(hours, view.place.timestamp))) }),
    chain: async () => {
      const { value, ...read } = await readPrices(client, hours, question);
      return { ...read, value: { hours, ...summaryOf(value.map((price) => [threeDigits(price), 1])) } };
    },
  });
}

/** What jobs since a time have paid, for a median. Throws `SUBGRAPH_UNUSABLE`, `CHAIN_UNAVAILABLE`. */
export async function deals(client: Client, since: number, signal: AbortSignal | undefined): Promise<Deal[]> {
  return askDeals(await openSubgraph(client, { signal }), since);
}

/** See `History.disputes`. */
export async function disputes(client: Client, question: DisputesQuestion): Promise<PastDisputes & Provenance> {
  if (question.jobId !== undefined) jobId(question.jobId);
  if (question.challenger !== undefined) address(question.challenger, "challenger");
  if (question.resolver !== undefined) address(question.resolver, "resolver");
  const resolver = question.resolver ?? contractAddress(client, "disputeGame");
  return answer(client, question, {
    subgraph: (view) => askDisputes(view, { ...question, resolver }),
    chain: () => readDisputes(client, { ...question, resolver }),
  });
}

/** One question, put to either source. */
interface Question<T> {
  subgraph(view: SubgraphView): Promise<T>;
  chain(): Promise<Read<T>>;
}

/**
 * Asks the subgraph, and the chain where that is of no use. A `Chronicle` cannot stand in: it reads the events of every
 * account and contract, keeps only the latest, and has no cursor.
 *
 * @throws ConunError `SUBGRAPH_UNUSABLE` if nothing but the subgraph may be asked, `CHAIN_UNAVAILABLE`.
 */
async function answer<T extends object>(
  client: Client,
  options: HistoryOptions,
  question: Question<T>,
): Promise<T & Provenance> {
  const { source = "auto", cursor } = options;
  let fallback: string | undefined;
  if (source !== "chain") {
    try {
      const view = await openSubgraph(client, options);
      const told = await question.subgraph(view);
      return { ...told, source: "subgraph", ...whereOf(view.place, view.head), fallback, cursor };
    } catch (error) {
      const unusable = error instanceof ConunError && error.code === "SUBGRAPH_UNUSABLE";
      if (source === "subgraph" || !unusable) throw error;
      fallback = error.message;
    }
  }
  const read = await question.chain();
  return { ...read.value, source: "chain", ...whereOf(read.place, read.place), fallback, cursor: read.cursor };
}

function whereOf(place: Place, head: Place): Pick<Provenance, "block" | "time" | "lag"> {
  return { block: place.number, time: place.timestamp, lag: lagOf(place, head) };
}
