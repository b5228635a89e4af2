import { hasTerminal } from "@conun/cli-kit/internal";
import { checkFounders, PORTS_OF_A_MEMBER, type SettingsInput } from "@conun/network-node/internal";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { askUntilRight } from "./asking.ts";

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

/** The members with one more. `HOST` may have a port behind it; without, those of one host follow one another. */
function withMember(members: readonly SettingsInput[], text: string, usualPort: number): SettingsInput[] {
  const [name = "", country = "", place = "", ...more] = text.split(",").map((part) => part.trim());
  if (place === "" || more.length > 0) throw cliError("USAGE", `"${text}" is not ${FORM}.`);
  const [, host = place, given] = /^([^:]+):(\d+)$/.exec(place) ?? [];
  const port = Number(given ?? usualPort + PORTS_OF_A_MEMBER * members.filter((one) => one.host === host).length);
  return checkFounders([...members, { name: name.toLowerCase(), country: country.toUpperCase(), host, port }]);
}

async function askMembers(context: Context, port: number): Promise<SettingsInput[]> {
  context.out.note(`Enter each validator as ${FORM}; an empty line ends the list. With four validators, one may fail.`);
  for (let members: SettingsInput[] = []; ;) {
    const read = (text: string) => (text === "" && members.length > 0 ? members : withMember(members, text, port));
    const next = await askUntilRight(context, `Validator ${members.length + 1}:`, read);
    if (next === members) return members;
    members = next;
  }
}

/** The members that a new network begins with: as the options say, or as somebody at the terminal does. */
export async function foundersOf(context: Context, options: FounderOptions): Promise<SettingsInput[]> {
  const { member = [], here, port } = options;
  if (here !== undefined && member.length > 0) throw cliError("USAGE", "Give --member or --here, not both.");
  if (here !== undefined) return checkFounders(membersHere(here, port));
  if (member.length > 0) return member.reduce<SettingsInput[]>((members, text) => withMember(members, text, port), []);
  if (hasTerminal()) return askMembers(context, port);
  throw cliError("USAGE", "No validator was given.", {
    hint: `Give --member ${FORM} for each validator, or --here 4 for a local test.`,
  });
}
