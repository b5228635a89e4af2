import { existsSync, readdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { type ConunParameters, type Grant, SUPPLY } from "@conun/contracts/deploy";
import { con } from "@conun/sdk";
import { isPublicChain } from "@conun/sdk/members";
import { conText } from "@conun/worker-node/cli";
import { networkError } from "../errors.ts";
import { type MemberFolder, writeFolder } from "../folder/folder.ts";
import { type Genesis, NETWORK_NAME } from "../folder/genesis.ts";
import { newKeys, newSecret } from "../folder/keys.ts";
import { type Seat, seatOf, toStruct } from "../folder/seat.ts";
import { PORTS_OF_A_MEMBER, parseSettings, type Settings, type SettingsInput } from "../folder/settings.ts";
import type { Takeover } from "../takeover/allot.ts";
import { planOf } from "../takeover/plan.ts";
import { consensusGenesis, executionGenesis, HARDFORK } from "./engine-genesis.ts";
import { rehearse } from "./rehearsal.ts";

export interface FoundingOptions {
  readonly name: string;
  /** Gets a folder for each member. */
  readonly path: string;
  readonly chainId: number;
  readonly members: readonly SettingsInput[];
  /** Who gets CON beside the members; the rest is theirs together. */
  readonly grants?: readonly Grant[];
  /** In place of grants: another chain's token, whose holders get all CON. */
  readonly takeover?: Takeover | undefined;
  readonly parameters?: ConunParameters;
  /** Starts an anvil by these rules. */
  readonly startAnvil: (hardfork: string) => Promise<{ readonly rpc: string; stop(): Promise<void> }>;
  readonly signal: AbortSignal;
}

/** So many fit into the transaction that makes `Members`; up to 32 can have a seat later. */
const MOST_FOUNDERS = 20;
/** What each founder has to give to its people, and for gas. */
const FOUNDERS_SHARE = { con: con("1000000"), coins: con("100") } as const;

const invalid = (message: string): Error => networkError("FOUNDING_INVALID", message);

/** Makes keys and genesis of a new network, and writes a folder for each member. Throws `FOUNDING_INVALID`. */
export async function foundNetwork(options: FoundingOptions): Promise<readonly MemberFolder[]> {
  const { name, path, chainId, parameters, signal } = options;
  const keeper = newSecret();
  const members = settingsOf(options).map((settings) => ({ settings, keys: { ...newKeys(), keeper } }));
  const founders = members.map(({ settings, keys }) => seatOf(settings, keys));
  const giving = givingOf(options, founders);

  const anvil = await options.startAnvil(HARDFORK);
  const plan = { chainId, members: founders.map(toStruct), ...giving, ...(parameters && { parameters }) };
  const rehearsed = await rehearse(anvil.rpc, plan, signal).finally(() => anvil.stop());
  const genesis: Genesis = {
    version: 1,
    name,
    deployment: rehearsed.deployment,
    founders,
    execution: executionGenesis(rehearsed),
    consensus: consensusGenesis(founders, rehearsed),
    transactions: rehearsed.transactions,
  };
  const folders = members.map((member) => ({ ...member, genesis, path: resolve(join(path, member.settings.name)) }));
  for (const folder of folders) await writeFolder(folder);
  return folders;
}

/** Who gets the CON. */
function givingOf({ grants: others = [], takeover }: FoundingOptions, founders: readonly Seat[]) {
  if (takeover !== undefined) {
    if (others.length > 0) throw invalid("A network that takes over a token has no CON to give: it is the holders'.");
    return { grants: [], takeover: planOf(takeover, founders) };
  }
  const grants = [...founders.map(({ account }) => ({ account, ...FOUNDERS_SHARE })), ...others];
  const given = grants.reduce((sum, grant) => sum + grant.con + (grant.coins ?? 0n), 0n);
  if (given > SUPPLY)
    throw invalid(`${conText(given)} are to be given, the founders' included, of ${conText(SUPPLY)}.`);
  return { grants };
}

function settingsOf({ name, path, chainId, members }: FoundingOptions): Settings[] {
  if (!NETWORK_NAME.test(name) || name === "local") {
    throw invalid(`"${name}" cannot name a network: take up to 32 small letters, digits and hyphens, but not "local".`);
  }
  if (!Number.isInteger(chainId) || chainId < 2 || chainId >= 2 ** 32 || isPublicChain(chainId)) {
    throw invalid(`The chain id ${chainId} is another chain's, or no whole number below 2^32.`);
  }
  if (members.length < 1 || members.length > MOST_FOUNDERS)
    throw invalid(`A network begins with 1 to ${MOST_FOUNDERS} members.`);
  if (existsSync(path) && readdirSync(path).length > 0) throw invalid(`${path} is there already, and not empty.`);
  const all = members.map((one) => parseSettings(one, (problems) => invalid(`The member "${one.name}": ${problems}.`)));
  for (const [index, one] of all.entries()) {
    for (const other of all.slice(0, index)) {
      if (other.name === one.name) throw invalid(`Two members are called "${one.name}".`);
      if (other.host !== one.host || Math.abs(other.port - one.port) >= PORTS_OF_A_MEMBER) continue;
      throw invalid(`"${other.name}" and "${one.name}" share a host: their ports must be ${PORTS_OF_A_MEMBER} apart.`);
    }
  }
  return all;
}
