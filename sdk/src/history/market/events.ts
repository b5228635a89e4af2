import type { Question } from "../chronicle.ts";
import type { EventsQuestion, Happening } from "../happening.ts";
import { eventId } from "../ids.ts";
import { unknownOwners, withOwners } from "../owners.ts";
import { partOf } from "../parts.ts";
import { type Described, ownName } from "../subgraph/manifest.ts";
import { parametersOf } from "../subgraph/parameters.ts";
import type { SubgraphSource } from "../subgraph/source.ts";

interface Row
  extends Record<"contract" | "name" | "parameters" | "block" | "time" | "transaction" | "logIndex", string> {
  readonly job: Described | null;
}

const EVENTS = `($where: Event_filter!, $first: Int!) {
  events(where: $where, first: $first, orderBy: block, orderDirection: desc) {
    contract name job { manifestDigest manifest { digest name } } parameters block time transaction logIndex
  }
}`;
const ADDRESS_LENGTH = 42;

function conditions({ names, about, from, until, before }: EventsQuestion): readonly object[] {
  const all: object[] = [{ block_gte: "0" }];
  if (names !== undefined) all.push({ name_in: names });
  if (from !== undefined) all.push({ time_gte: String(from) });
  if (until !== undefined) all.push({ time_lt: String(until) });
  if (about?.length === ADDRESS_LENGTH) all.push({ or: [{ parameters_contains: about }, { contract: about }] });
  else if (about !== undefined) all.push({ job: about });
  if (before !== undefined) {
    const block = String(before.block);
    all.push({ or: [{ block_lt: block }, { block, id_lt: eventId(before) }] });
  }
  return all;
}

/** The newest events, the newest first. */
export const events = (question: EventsQuestion): Question<readonly Happening[]> => ({
  async subgraph(subgraph, signal) {
    const { deployment } = subgraph.options;
    const variables = { where: { and: conditions(question) }, first: question.first };
    const rows = await subgraph.ask<{ readonly events: readonly Row[] }>(EVENTS, variables, signal);
    const found = rows.events.map((row): Happening => {
      const part = partOf(row.contract, deployment) ?? "disputeGame";
      return {
        contract: part in (deployment.vaults ?? {}) ? "vault" : part,
        address: row.contract,
        name: row.name,
        values: parametersOf(row.name, row.parameters),
        block: Number(row.block),
        time: Number(row.time),
        transaction: row.transaction,
        logIndex: Number(row.logIndex),
        job: ownName(row.job),
      };
    });
    return withOwners(found, await ownersOf(subgraph, found, signal));
  },
  chain: async (chain, signal) =>
    (await import("../chain/events.ts")).eventsIn((await chain.log(signal)).events, question),
});

/** Owners by the numbers of their allotments, which never change hands. */
const owners = new WeakMap<SubgraphSource, Map<string, string>>();
const MOST_KNOWN = 20_000;

async function ownersOf(
  subgraph: SubgraphSource,
  found: readonly Happening[],
  signal: AbortSignal,
): Promise<ReadonlyMap<string, string>> {
  const before = owners.get(subgraph);
  const known = before === undefined || before.size > MOST_KNOWN ? new Map<string, string>() : before;
  owners.set(subgraph, known);
  const numbers = [...unknownOwners(found)].filter((number) => !known.has(number));
  if (numbers.length === 0) return known;
  const { allotments } = await subgraph.ask<{
    readonly allotments: readonly { readonly number: string; readonly owner: { readonly id: string } }[];
  }>(
    "($numbers: [BigInt!]!) { allotments(where: { number_in: $numbers }, first: 1000) { number owner { id } } }",
    { numbers },
    signal,
  );
  for (const { number, owner } of allotments) known.set(number, owner.id);
  return known;
}
