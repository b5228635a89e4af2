import { PORTS_OF_A_MEMBER, type SettingsInput } from "@conun/network-node";
import { ask, hasTerminal } from "@conun/worker-node/cli";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";

export interface FounderOptions {
  readonly member?: readonly string[];
  readonly here?: number;
  readonly port: number;
}

const FORM = "NAME,COUNTRY,HOST, such as seoul,KR,node.example.org";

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

/** `HOST` may have a port behind it. */
function memberOf(text: string, usualPort: number): SettingsInput | undefined {
  const [name = "", country = "", place = "", ...more] = text.split(",").map((part) => part.trim());
  if (place === "" || more.length > 0) return undefined;
  const [, host = place, port = usualPort] = /^([^:]+):(\d+)$/.exec(place) ?? [];
  return { name: name.toLowerCase(), country: country.toUpperCase(), host, port: Number(port) };
}

async function askMembers({ out, signal }: Context, port: number): Promise<SettingsInput[]> {
  out.note(`Name each member as ${FORM}; an empty line ends the list. Of four members one may fail.`);
  const members: SettingsInput[] = [];
  for (;;) {
    const text = await ask(`Member ${members.length + 1}:`, { signal });
    if (text === "") return members;
    const member = memberOf(text, port);
    if (member === undefined) out.note(`That is not ${FORM}.`);
    else members.push(member);
  }
}

/** The members that a new network begins with: as the options say, or as somebody at the terminal does. */
export async function foundersOf(context: Context, options: FounderOptions): Promise<SettingsInput[]> {
  const { member = [], here, port } = options;
  if (here !== undefined && member.length > 0) throw cliError("USAGE", "Give --member or --here, not both.");
  if (here !== undefined) return membersHere(here, port);
  if (member.length === 0) {
    if (hasTerminal()) return askMembers(context, port);
    throw cliError("USAGE", "No member is named.", { hint: `Give --member ${FORM}, for each; or --here 4 to try it.` });
  }
  return member.map((text) => {
    const one = memberOf(text, port);
    if (one === undefined) throw cliError("USAGE", `--member: "${text}" is not ${FORM}.`);
    return one;
  });
}
