import type { DescribedCall } from "@conun/sdk/internal/economy";
import type { Sentences } from "../events/sentence.ts";
import { roleOf } from "../events/variant.ts";

/** What holds now, by the names of the fields that decisions change. Numbers are as the contracts have them. */
export type Rules = Readonly<Record<string, number | bigint | undefined>>;

/** One thing that a decision does: which sentence tells it, and what stands in its places. */
export interface Change {
  readonly key: string;
  readonly values: Readonly<Record<string, unknown>>;
}

/** Functions that set one number, with the field that they set and the argument that names it. */
const NUMBERS: Readonly<Record<string, readonly [rule: string, argument: string]>> = {
  "splitter.setResearchShare": ["researchShare", "parts"],
  "research.setHighestStepPrice": ["highestStepPrice", "price"],
  "governor.setVotingDelay": ["votingDelay", "value"],
  "governor.setVotingPeriod": ["votingPeriod", "value"],
  "governor.setProposalThreshold": ["proposalThreshold", "value"],
  "governor.setLateQuorumVoteExtension": ["lateQuorum", "value"],
  "governor.updateQuorumNumerator": ["quorum", "value"],
  "timelock.updateDelay": ["delay", "newDelay"],
};
const TERMS = ["requesterFee", "providerFee", "expiryFloor", "expiryRate"] as const;
/** So many of them are fees, which is what people know. */
const FEES = 2;

/** A number that changes: upwards, downwards, or to a value where it is not known what it is now. */
function change(rule: string, next: unknown, rules: Rules): Change {
  const now = rules[rule];
  const [to, from] = [BigInt(next as bigint), now === undefined ? undefined : BigInt(now)];
  const way = from === undefined ? "" : to > from ? ".more" : to < from ? ".less" : ".same";
  return { key: `${rule}${way}`, values: { next: to, now: from } };
}

function termsOf(values: Readonly<Record<string, unknown>>, rules: Rules): readonly Change[] {
  const all = TERMS.map((rule) => change(rule, values[rule], rules));
  if (rules.requesterFee === undefined) return all.slice(0, FEES);
  const changed = all.filter(({ key }) => !key.endsWith(".same"));
  return changed.length === 0 ? all.slice(0, 1) : changed;
}

/**
 * What a call of a proposal changes, each thing by itself.
 *
 * @param rules What holds now; nothing for decisions of the past, which are told without it.
 * @param projects What research projects are about, by their ids.
 */
export function changesOf(
  { contract, name, args }: DescribedCall,
  rules: Rules,
  projects: ReadonlyMap<string, string>,
): readonly Change[] {
  const key = `${contract}.${name}`;
  const number = NUMBERS[key];
  if (number !== undefined) return [change(number[0], args[number[1]], rules)];
  const project = (id: unknown): string => projects.get(String(id)) ?? String(id);
  switch (key) {
    case "market.setTerms":
      return termsOf(args.values as Record<string, unknown>, rules);
    case "research.approve":
    case "research.suspend":
      return [{ key, values: { ...args, project: project(args.id) } }];
    case "research.setWeights": {
      const parts = args.parts as readonly unknown[];
      return (args.ids as readonly unknown[]).map((id, at) => ({
        key: "research.weight",
        values: { project: project(id), part: parts[at] },
      }));
    }
    case "treasury.open": {
      const budget = args.budget_ as Readonly<Record<string, unknown>>;
      return [{ key: `${key}.${budget.purpose}`, values: { budget } }];
    }
    case "timelock.grantRole":
    case "timelock.revokeRole":
      return [{ key: `${key}.${roleOf(args.role)}`, values: args }];
    default:
      return [{ key, values: args }];
  }
}

/** Whether there are words for all that a call changes. */
export const isKnown = (changes: readonly Change[], words: Sentences): boolean =>
  changes.length > 0 && changes.every(({ key }) => words[key] !== undefined);

/** A value of a call that has no words of its own, for people who read contracts. */
export const rawValue = (value: unknown): string =>
  typeof value === "string"
    ? value
    : (JSON.stringify(value, (_, one) => (typeof one === "bigint" ? one.toString() : one)) ?? "");
