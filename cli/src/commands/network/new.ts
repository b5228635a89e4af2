import { randomInt } from "node:crypto";
import type { Grant } from "@conun/contracts/deploy";
import { foundNetwork, PORTS_OF_A_MEMBER, type SettingsInput, urlOf } from "@conun/network-node";
import { address, con } from "@conun/sdk";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { startChain } from "../../local/anvil.ts";
import { table } from "../../output/output.ts";

export interface NewOptions {
  readonly member?: readonly string[];
  readonly here?: number;
  readonly chainId?: number;
  readonly give?: readonly string[];
  readonly port: number;
}

/** Where members on one machine are said to stand. */
const PLACES = [
  ["seoul", "KR"],
  ["berlin", "DE"],
  ["toronto", "CA"],
  ["nairobi", "KE"],
] as const;

function membersHere(count: number, port: number): SettingsInput[] {
  return Array.from({ length: count }, (_, index) => {
    const [place, country] = PLACES[index % PLACES.length] as (typeof PLACES)[number];
    const name = index < PLACES.length ? place : `${place}-${index + 1}`;
    return { name, country, host: "127.0.0.1", listen: "127.0.0.1", port: port + index * PORTS_OF_A_MEMBER };
  });
}

function memberOf(text: string, port: number): SettingsInput {
  const [name = "", country = "", host = ""] = text.split(",").map((part) => part.trim());
  return { name, country: country.toUpperCase(), host, port };
}

function grantOf(text: string): Grant {
  const [account = "", amount = ""] = text.split("=");
  return { account: address(account), con: con(amount) };
}

/** `conun network new NAME`. */
export async function newCommand(context: Context, name: string, options: NewOptions): Promise<void> {
  const { member = [], here, give = [], port, chainId = randomInt(10 ** 8, 2 ** 31) } = options;
  if (member.length > 0 === (here !== undefined)) throw cliError("USAGE", "Give either --member or --here.");
  const members = here === undefined ? member.map((text) => memberOf(text, port)) : membersHere(here, port);
  const { signal } = context;
  const startAnvil = (hardfork: string) => startChain({ hardfork, signal });
  const grants = give.map(grantOf);
  const folders = await foundNetwork({ name, path: name, chainId, members, grants, startAnvil, signal });
  const rows = folders.map(({ path, settings }) => ({ name: settings.name, url: urlOf(settings), folder: path }));
  context.out.result(
    { ok: true, name, chainId, members: rows },
    table(rows, { member: (row) => row.name, address: (row) => row.url, folder: (row) => row.folder }),
  );
}
