// Motions in words, for who is to vote on them.
import type { Upgrade } from "@conun/contracts/internal";
import { upgradeFault } from "@conun/contracts/internal/deploy";
import { effectsOf, type Motion, upgradeIn } from "@conun/network-node/internal";
import { type Address, fromUnits, getTerms, NOBODY } from "@conun/sdk";
import { describeCall } from "@conun/sdk/economy";
import type { Terms } from "@conun/sdk/internal";
import type { DescribedCall } from "@conun/sdk/internal/economy";
import { conText, toJson } from "../../../output/output.ts";
import { lineOf } from "../../economy/act.ts";
import { nameOf, type Voter } from "./voter.ts";

export interface Words {
  /** What follows "to". */
  readonly text: string;
  /** False if it makes calls that no command here would propose. */
  readonly isPlain: boolean;
  /** Why no validator should vote for it. */
  readonly fault?: string;
}

/** Characters of one call that are shown. */
const SHOWN = 2_000;

const percent = (parts: number): string => `${parts / 10_000} %`;

/** The market's terms, by the names of their options. */
export function termsRows(terms: Terms): (readonly [name: string, value: string])[] {
  return [
    ["requester fee", percent(terms.requesterFee)],
    ["provider fee", percent(terms.providerFee)],
    ["expiry floor", conText(fromUnits(terms.expiryFloor))],
    ["expiry rate", percent(terms.expiryRate)],
  ];
}

async function termsInWords({ client, signal }: Voter, terms: Terms): Promise<string> {
  const now = new Map(termsRows(await getTerms(client, { signal })));
  const changes = termsRows(terms).filter(([name, value]) => now.get(name) !== value);
  const listed = changes.map(([name, value]) => `the ${name} from ${now.get(name)} to ${value}`);
  return changes.length === 0 ? "leave the market's terms unchanged" : `change ${listed.join(", and ")}`;
}

async function plainWords(voter: Voter, { contract, name, args }: DescribedCall, from: Address) {
  const isTimelock = from === voter.deployment.timelock;
  switch (`${isTimelock ? "timelock" : "members"}: ${contract}.${name}`) {
    case "members: token.transfer":
      return `pay ${conText(args.value as bigint)} of the validators' shared CON to ${args.to}`;
    case "timelock: market.setTerms":
      return termsInWords(voter, args.values as Terms);
    case "timelock: market.addResolver":
      return `let the dispute resolver ${args.resolver} decide results and slash the stake allocated to it`;
    case "timelock: market.voidResolver":
      return `permanently disable the dispute resolver ${args.resolver} for new work`;
    default:
      return undefined;
  }
}

async function callInWords(voter: Voter, call: ReturnType<typeof effectsOf>[number]): Promise<Words> {
  let known: DescribedCall | undefined;
  try {
    known = describeCall(voter.client, call);
  } catch {
    // A function of CONUN with arguments that are none.
  }
  const plain = known && (await plainWords(voter, known, call.from));
  if (plain !== undefined) return { text: plain, isPlain: true };
  const what =
    known === undefined ? `${call.to} with ${call.data}` : `${known.contract}.${known.name} with ${toJson(known.args)}`;
  const who = call.from === voter.deployment.timelock ? "have the timelock call" : "call";
  return { text: `${who} ${lineOf(what, SHOWN)}`, isPlain: false };
}

function seatsInWords(voter: Voter, { leaving, joining }: Motion): string {
  if (leaving === NOBODY) return `add ${joining} as a validator`;
  if (joining !== NOBODY) return `replace the validator ${nameOf(voter, leaving)} with ${joining}`;
  const isMember = voter.seats.some(({ account }) => account === leaving);
  return isMember ? `remove the validator ${nameOf(voter, leaving)}` : `cancel the invitation of ${leaving}`;
}

async function upgradeInWords({ client, deployment }: Voter, upgrade: Upgrade): Promise<Words> {
  const fault = await upgradeFault(client.provider, deployment, upgrade);
  const text = `upgrade the market to ${upgrade.market}`;
  return fault === undefined
    ? { text: `${text} (verified: this release's code, with the current parameters)`, isPlain: true }
    : { text: `${text} (NOT verified: ${fault})`, isPlain: false, fault };
}

export async function inWords(voter: Voter, motion: Motion): Promise<Words> {
  if (motion.calls.length === 0) return { text: seatsInWords(voter, motion), isPlain: true };
  const upgrade = upgradeIn(voter.deployment, motion);
  if (upgrade !== undefined) return upgradeInWords(voter, upgrade);
  const calls = await Promise.all(effectsOf(voter.deployment, motion).map((call) => callInWords(voter, call)));
  return { text: calls.map(({ text }) => text).join(", then "), isPlain: calls.every(({ isPlain }) => isPlain) };
}
