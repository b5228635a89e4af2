import {
  foldersNamed,
  openFolder,
  type Status,
  type Surveyed,
  surveyFromEndpoints,
  surveyFromFolder,
} from "@conun/network-node/internal";
import { exitCode } from "@conun/sdk";
import type { Margin } from "@conun/sdk/internal";
import { marginOf } from "@conun/sdk/members";
import { networkOf } from "../../connect.ts";
import type { Context } from "../../globals.ts";
import { table } from "../../output/output.ts";
import type { MemberOption } from "./member-option.ts";

async function surveyOf(context: Context, { member }: MemberOption): Promise<Surveyed[]> {
  const { config, signal } = context;
  // A login does not hide the validator of this machine, which can be asked while its gateway is down.
  const isHere = config.networkSource === undefined && (await foldersNamed().catch(() => [])).length > 0;
  const network = member === undefined && config.network !== "local" && !isHere ? await networkOf(context) : undefined;
  if (network?.deployment.members !== undefined) return surveyFromEndpoints(network.rpc, signal);
  const [path] = await foldersNamed(member);
  return surveyFromFolder(await openFolder(path), signal);
}

function stateOf(status: Status | undefined): string {
  if (status === undefined) return "unreachable";
  const notes = [
    ...(status.isMember ? [] : ["not in the validator set"]),
    ...(status.isCatchingUp ? ["catching up"] : []),
    ...new Set(status.alerts.map(({ kind }) => kind)),
  ];
  return notes.join(", ") || "well";
}

function adviceOf({ name, url, status }: Surveyed): string[] {
  if (status === undefined) return [`${name}: No answer at ${url}. Start it, or open its first port.`];
  return status.alerts.map(({ text }) => `${name}: ${text}`);
}

/** Whether one more may go, for an upgrade say. */
function marginText({ members, working, needed, mayStop }: Margin): string {
  const end = working < needed ? "" : `: ${mayStop === 0 ? "none" : mayStop} may stop`;
  return `${working} of ${members} are running, and blocks need ${needed}${end}.`;
}

/** `conun network status`: how all members are. Its exit code is not 0 if one has an alert, or does not answer. */
export async function statusCommand(context: Context, options: MemberOption): Promise<number> {
  const members = await surveyOf(context, options);
  const list = table(members, {
    validator: ({ name }) => name,
    country: ({ country }) => country,
    block: ({ status }) => status?.block ?? "-",
    peers: ({ status }) => status?.peers ?? "-",
    geth: ({ status }) => status?.engines.geth ?? "-",
    cometbft: ({ status }) => status?.engines.cometbft ?? "-",
    state: ({ status }) => stateOf(status),
  });
  const advice = members.flatMap(adviceOf);
  const margin = marginOf(members.map(({ status }) => status));
  const ok = advice.length === 0;
  context.out.result({ ok, mayStop: margin.mayStop, members }, [list, "", marginText(margin), ...advice].join("\n"));
  return ok ? exitCode.ok : exitCode.chain;
}
