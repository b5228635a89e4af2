// A newcomer learns a network from a member. All that follows its engines check, from that genesis on.

import { existsSync, readdirSync } from "node:fs";
import { resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { withClient } from "@conun/cli-kit/internal";
import { describeError } from "@conun/sdk";
import { fetchWithCredentials, isInvitationRefused, pinOf, usableWith, useInvitation } from "@conun/sdk/internal";
import { extendInvitation, memberUrl, reachableMembers, refusalIn, secretFor } from "@conun/sdk/members";
import { FOLLOW_METHOD } from "@conun/sdk/protocol";
import { networkError } from "../errors.ts";
import { type MemberFolder, writeFolder } from "../folder/folder.ts";
import { type Genesis, genesisSchema, NETWORK_NAME } from "../folder/genesis.ts";
import { fingerprintOf, newKeys, publicKeyOf } from "../folder/keys.ts";
import type { Seat } from "../folder/seat.ts";
import { PORTS_OF_A_MEMBER, parseSettings, type SettingsInput, USUAL_PORT } from "../folder/settings.ts";
import { MEMBER_HEADER } from "../gateway/genesis.ts";
import { plainText } from "../health/status.ts";
import { Roster } from "../member/roster.ts";
import { withPin } from "../tls/key.ts";
import { MembersView } from "../votes/contract.ts";

/** What a member says of its network. */
export interface Told {
  readonly genesis: Genesis;
  readonly seats: readonly Seat[];
  /** The account of who says it. */
  readonly account: string;
  /** Where it was asked. */
  readonly url: string;
}

const MOST_BYTES = 256 * 2 ** 20;
/** Milliseconds for which a member may send nothing. */
const SILENCE_MS = 10_000;

const failed = (message: string, hint?: string): Error => networkError("JOIN_FAILED", message, hint ? { hint } : {});

async function fetchGenesis(url: string, signal: AbortSignal): Promise<Omit<Told, "seats">> {
  const silence = new AbortController();
  const timer = setTimeout(() => silence.abort(new Error("it does not answer")), SILENCE_MS);
  try {
    const response = await fetchWithCredentials(`${url}/genesis.json`, {
      signal: AbortSignal.any([signal, silence.signal]),
    });
    const refusal = refusalIn(response.status, (name) => response.headers.get(name));
    if (refusal !== undefined) throw refusal;
    if (!response.ok) throw new Error(`it answers with status ${response.status}`);
    const parts: Uint8Array[] = [];
    let size = 0;
    for await (const part of response.body ?? []) {
      timer.refresh();
      size += part.length;
      if (size > MOST_BYTES) throw new Error(`it sends more than ${MOST_BYTES / 2 ** 20} MiB`);
      parts.push(part);
    }
    return { genesis: parseGenesis(Buffer.concat(parts)), account: response.headers.get(MEMBER_HEADER) ?? "", url };
  } finally {
    clearTimeout(timer);
    silence.abort();
  }
}

/** Errors of parsers would repeat a stranger's text. */
function parseGenesis(bytes: Buffer): Genesis {
  try {
    const genesis = genesisSchema.parse(JSON.parse(bytes.toString()));
    if (NETWORK_NAME.test(genesis.name)) return genesis;
  } catch {
    // As below.
  }
  throw new Error("its answer is not a genesis");
}

async function askMember(url: string, signal: AbortSignal): Promise<Told> {
  try {
    const told = await fetchGenesis(url, signal);
    const { deployment } = told.genesis;
    const reach = { rpc: `${url}/rpc`, deployment, signal };
    return {
      ...told,
      seats: await withClient(reach, (client) => MembersView.byClient(client, deployment.members).seats()),
    };
  } catch (error) {
    signal.throwIfAborted();
    if (isInvitationRefused(error)) throw error;
    const why = error instanceof TypeError && error.cause !== undefined ? error.cause : error;
    throw failed(
      `${url} does not describe a network: ${describeError(why)
        .message.replace(/\p{C}+/gu, " ")
        .slice(0, 300)}`,
    );
  }
}

/**
 * Asks a member for genesis and members, and has a second one confirm both.
 *
 * @returns No witness where there is no second member, or none that may get the invitation.
 * @throws NetworkError `JOIN_FAILED`
 */
export async function learnNetwork(
  address: string,
  signal: AbortSignal,
): Promise<Told & { readonly witness?: string }> {
  const plain = useInvitation(address);
  const url = memberUrl(plain);
  if (url === undefined) throw failed(`"${plain}" is not a validator's URL, such as http://node.example.org:8600.`);
  const told = await askMember(url, signal);
  const usable = usableWith([url], told.seats);
  if (usable.length === 1 && usable[0]?.account === told.account) return told;
  const others = reachableMembers(usable).filter((other) => other.account !== told.account && other.url !== url);
  extendInvitation(
    [url],
    others.map((other) => other.url),
  );
  for (const other of others) {
    const second = await askMember(other.url, signal).catch(() => signal.throwIfAborted());
    if (second === undefined || second.account !== other.account) continue;
    const differs = (["genesis", "seats"] as const).find((part) => !isDeepStrictEqual(told[part], second[part]));
    if (differs === undefined) return { ...told, witness: other.name };
    const what = differs === "seats" ? "who the validators are" : "the genesis";
    throw failed(
      `${url} and ${other.url} disagree about ${what}.`,
      "Try again. If it stays so, ask the validators why.",
    );
  }
  throw failed(
    `No second validator confirms what ${url} says.`,
    "Ask the validators whether their web ports are open.",
  );
}

/** The usual port, unless a member on the same host has it. */
function freePort(seats: readonly Seat[], host: string): number {
  const beside = seats.map(({ consensusPeer }) => Number(consensusPeer.split(`@${host}:`)[1]) - 1);
  let port = USUAL_PORT;
  while (beside.some((taken) => Math.abs(taken - port) < PORTS_OF_A_MEMBER)) port += PORTS_OF_A_MEMBER;
  return port;
}

/** A newcomer's folder with new keys, before it is written. It serves TLS if another validator does. Throws `JOIN_FAILED`. */
export function newcomerOf(
  { genesis, seats, url }: Omit<Told, "url"> & Partial<Pick<Told, "url">>,
  given: SettingsInput,
  path: string,
): MemberFolder {
  const isPinned = seats.some((seat) => pinOf(seat.url) !== undefined);
  const values = { ...(isPinned && { tls: true }), ...given, port: given.port ?? freePort(seats, given.host) };
  const settings = parseSettings(values, (problems) => failed(`${problems}.`, "Fix the problem named in the message."));
  if (existsSync(path) && readdirSync(path).length > 0) {
    throw failed(`${path} is there already, and not empty.`, "Choose another name, or another place with --folder.");
  }
  const invitation = url === undefined ? undefined : secretFor(url);
  const keys = { ...newKeys(), ...(invitation && { invitation, invitationNeedsTls: url?.startsWith("https:") }) };
  return { path: resolve(path), settings: withPin(settings, keys), keys, genesis };
}

/** On a closed network, has the validators admit a newcomer's node for as long as its invitation is valid. */
export async function announceNewcomer(
  { keys, genesis }: MemberFolder,
  url: string,
  signal: AbortSignal,
): Promise<void> {
  if (keys.invitation === undefined) return;
  const params = [fingerprintOf(publicKeyOf(keys.consensusPeer))];
  const answer = await withClient({ rpc: `${url}/rpc`, deployment: genesis.deployment, signal }, async ({ rpc }) =>
    rpc?.ask({ id: 1, jsonrpc: "2.0", method: FOLLOW_METHOD, params }),
  );
  if (answer?.error) throw failed(`${url} does not admit the new node: ${plainText(answer.error.message, 300)}`);
}

/** Writes it, with the members that its engines dial first: the founders may be long gone. */
export async function writeNewcomer(folder: MemberFolder, seats: readonly Seat[]): Promise<void> {
  await writeFolder(folder);
  await new Roster(folder).set(seats);
}
