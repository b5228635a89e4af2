import { type Deployment, deploymentOf } from "@conun/contracts";
import { decodeUpgrade, parseDeployment, type Upgrade } from "@conun/contracts/internal";
import { Network } from "ethers";
import { fetchWithCredentials } from "../credentials.ts";
import type { NetworkMember } from "../protocol/own-chain.ts";
import { TEST_CHAINS } from "../protocol/rates.ts";
import { postJson } from "../rpc/post.ts";
import { refusalIn } from "../rpc/refusals.ts";
import { parseAnswer } from "../rpc/transport.ts";
import { membersIn, membersQuestion } from "./contract.ts";
import { reachableMembers } from "./list.ts";

/** What a member's `networks.json` says. */
export interface Description {
  /** As the network was created. */
  readonly deployment: Deployment;
  /** What it claims that the validators have decided since, oldest first. */
  readonly upgrades: readonly Upgrade[];
  readonly members: readonly NetworkMember[];
  readonly hasIndex: boolean;
}

/** Of a `networks.json`: 32 members take a tenth of it. */
const MOST_BYTES = 256 * 1024;

/** Whether a chain id is that of a chain of others: what is signed for a network with it would count there too. */
export const isPublicChain = (chainId: number): boolean =>
  TEST_CHAINS.includes(chainId) || deploymentOf(chainId) !== undefined || Network.from(chainId).name !== "unknown";

/** Throws an Error that says why there is none. */
export async function describe(url: string, signal: AbortSignal): Promise<Description> {
  const response = await fetchWithCredentials(`${url}/networks.json`, { signal, cache: "no-store" });
  const text = await textOf(response);
  if (!response.ok) {
    const refusal = refusalIn(response.status, (name) => response.headers.get(name));
    throw refusal ?? new Error(`it answers with HTTP status ${response.status}`);
  }
  try {
    const [network] = JSON.parse(text).networks;
    const deployment = parseDeployment(network.deployment);
    const members = reachableMembers(network.members);
    if (deployment.members !== undefined)
      return { deployment, upgrades: upgradesIn(network), members, hasIndex: typeof network.subgraph === "string" };
  } catch {
    // What is wrong with it would be told in a stranger's words.
  }
  throw new Error("it is not a validator");
}

/** The well-formed upgrades in an entry of `networks.json`. */
export const upgradesIn = ({ upgrades }: { readonly upgrades?: unknown }): Upgrade[] =>
  (Array.isArray(upgrades) ? upgrades : []).flatMap((data) => decodeUpgrade(data) ?? []);

/** An answer's text, cut off where it is too long. */
export async function textOf({ body }: Response): Promise<string> {
  const [reader, decoder] = [body?.getReader(), new TextDecoder()];
  let text = "";
  for (let part = await reader?.read(); part?.done === false; part = await reader?.read()) {
    text += decoder.decode(part.value, { stream: true });
    if (text.length > MOST_BYTES) await reader?.cancel();
  }
  return text;
}

/** The members by the contract, as a member's chain has it; undefined if that does not answer. */
export async function listOf(
  url: string,
  deployment: Deployment,
  signal: AbortSignal,
): Promise<NetworkMember[] | undefined> {
  const question = JSON.stringify(membersQuestion(deployment.members as string));
  const posted = await postJson(`${url}/rpc`, question, signal).catch(() => undefined);
  return membersIn(parseAnswer(posted?.text ?? "")?.result);
}
