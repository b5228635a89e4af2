import { randomInt } from "node:crypto";
import { hasTerminal } from "@conun/cli-kit/internal";
import type { Grant } from "@conun/contracts/internal/deploy";
import {
  accountOf,
  checkChainId,
  checkName,
  findEngines,
  foundNetwork,
  type MemberFolder,
  urlOf,
} from "@conun/network-node/internal";
import { address, con, describeError } from "@conun/sdk";
import { quorumOf } from "@conun/sdk/members";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { startChain } from "../../local/anvil.ts";
import { COMMAND } from "../../name.ts";
import { count, table } from "../../output/output.ts";
import { pathText } from "../../output/words.ts";
import { askUntilRight } from "./asking.ts";
import { type FounderOptions, foundersOf } from "./founders.ts";
import { takeoverFor } from "./takeover/check.ts";

export interface NewOptions extends FounderOptions {
  readonly chainId?: number;
  readonly give?: readonly string[];
  readonly takeover?: string;
  readonly closed?: boolean;
}

/** Ids that are drawn: above those of the chains that wallets know. */
export const randomChainId = (): number => randomInt(10 ** 8, 2 ** 31);

function grantOf(text: string): Grant {
  const [account = "", amount, ...more] = text.split("=").map((part) => part.trim());
  if (amount === undefined || more.length > 0) throw cliError("USAGE", `"${text}" is not ADDRESS=CON.`);
  return { account: address(account), con: con(amount) };
}

async function askGrants(context: Context): Promise<Grant[]> {
  context.out.note(
    "Each validator gets a million CON to hand out; the validators share the rest. Allocate CON to other accounts?",
  );
  const read = (text: string) => (text === "" ? undefined : grantOf(text));
  for (const grants: Grant[] = []; ;) {
    const grant = await askUntilRight(context, "ADDRESS=CON, or an empty line:", read);
    if (grant === undefined) return grants;
    grants.push(grant);
  }
}

function nextSteps(name: string, folders: readonly MemberFolder[], isHere: boolean): string {
  if (isHere) return `Start it: ${COMMAND} network start ${name}`;
  return [
    "Each folder contains that validator's keys: transfer it securely to its machine, and keep no copy of the others.",
    `On each machine, open the validator's port and the next two, and run in its folder: ${COMMAND} network start`,
    `The network produces blocks while ${quorumOf(folders.length)} of ${count(folders.length, "validator")} are running.`,
  ].join("\n");
}

/** `conun network new NAME`: founds a network, and writes a folder for each of its members. */
export async function newCommand(context: Context, name: string, options: NewOptions): Promise<void> {
  const { signal, out, dryRun } = context;
  checkName(name, name);
  const isAsked = options.member === undefined && options.here === undefined && hasTerminal();
  const members = await foundersOf(context, options);
  const file = options.takeover;
  const takeover = file === undefined ? undefined : await takeoverFor(context, file, members.length);
  const grants = options.give?.map(grantOf) ?? (isAsked && takeover === undefined ? await askGrants(context) : []);
  const drawn = randomChainId();
  const readId = (text: string): number => checkChainId(Number(text || drawn));
  const asksId = isAsked && options.chainId === undefined;
  const chainId = asksId
    ? await askUntilRight(context, `Chain id (${drawn}):`, readId)
    : checkChainId(options.chainId ?? drawn);
  const founding = `"${name}", chain ${chainId}, with ${count(members.length, "validator")}`;
  if (dryRun) return out.result({ ok: true, dryRun, name, chainId, members }, `would create ${founding}`);

  out.note(`creating ${founding}: keys, contracts, genesis`);
  const startAnvil = (hardfork: string) => startChain({ hardfork, signal });
  const folders = await foundNetwork({
    name,
    path: name,
    chainId,
    members,
    grants,
    takeover,
    closed: options.closed,
    startAnvil,
    signal,
  });
  const rows = folders.map(({ path, settings, keys }) => {
    return { name: settings.name, url: urlOf(settings), account: accountOf(keys), folder: path };
  });
  const list = table(rows, {
    validator: (row) => row.name,
    address: (row) => row.url,
    folder: (row) => pathText(row.folder),
  });
  const next = nextSteps(name, folders, options.here !== undefined);
  out.result({ ok: true, name, chainId, members: rows }, `${list}\n\n${next}`);
  await findEngines().catch((error: unknown) => {
    const { message, hint } = describeError(error);
    out.note(`${message}\n${hint}`);
  });
}
