import { join, resolve } from "node:path";
import { conText } from "@conun/cli-kit/internal";
import { type ConunParameters, type Grant, SUPPLY } from "@conun/contracts/internal/deploy";
import { con } from "@conun/sdk";
import { type MemberFolder, writeFolder } from "../folder/folder.ts";
import type { Genesis } from "../folder/genesis.ts";
import { newKeys, newSecret } from "../folder/keys.ts";
import { type Seat, seatOf, toStruct } from "../folder/seat.ts";
import type { SettingsInput } from "../folder/settings.ts";
import type { Takeover } from "../takeover/allot.ts";
import { planOf } from "../takeover/plan.ts";
import { withPin } from "../tls/key.ts";
import { checkChainId, checkFounders, checkName, invalid } from "./checks.ts";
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
  /** Whether users need an invitation from the first block on. */
  readonly closed?: boolean | undefined;
  readonly parameters?: ConunParameters;
  /** Starts an anvil by these rules. */
  readonly startAnvil: (hardfork: string) => Promise<{ readonly rpc: string; stop(): Promise<void> }>;
  readonly signal: AbortSignal;
}

/** What each founder has to give to its people, and for gas. */
const FOUNDERS_SHARE = { con: con("1000000"), coins: con("100") } as const;

/** Makes keys and genesis of a new network, and writes a folder for each member. Throws `FOUNDING_INVALID`. */
export async function foundNetwork(options: FoundingOptions): Promise<readonly MemberFolder[]> {
  const { name, path, chainId, parameters, signal } = options;
  checkName(name, path);
  checkChainId(chainId);
  const keeper = newSecret();
  const members = checkFounders(options.members).map((settings) => {
    const keys = { ...newKeys(), keeper };
    return { settings: withPin(settings, keys), keys };
  });
  const founders = members.map(({ settings, keys }) => seatOf(settings, keys));
  const giving = givingOf(options, founders);

  const anvil = await options.startAnvil(HARDFORK);
  const plan = { chainId, members: founders.map(toStruct), ...giving, ...(parameters && { parameters }) };
  const rehearsed = await rehearse(anvil.rpc, plan, signal).finally(() => anvil.stop());
  const genesis: Genesis = {
    version: 1,
    name,
    ...(options.closed && { closed: true }),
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
