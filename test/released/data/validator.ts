import { globSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Member, MemberFolder } from "@conun/network-node/internal";
import { JsonRpcProvider, Wallet } from "ethers";
import { startAnvil } from "../../lib/anvil.ts";
import { pack } from "./archive.ts";
import type { Release } from "./release.ts";

export interface ValidatorFacts {
  /** A transfer of one wei to {@link RECIPIENT}. */
  readonly transfer: { readonly hash: string; readonly blockHash: string; readonly blockNumber: number };
  readonly object: { readonly cid: string; readonly text: string };
}

export const RECIPIENT = "0x00000000000000000000000000000000000000A1";
export const RECORDED_PORT = 24500;
/** Logs, and files that every start writes again. They name paths of the recording machine. */
const TRANSIENT = ["**/data/logs/*", "**/data/**/LOG"];

/** Starts a validator with the given version of the package. */
export async function runValidator(
  node: typeof import("@conun/network-node/internal"),
  path: string,
  stack: AsyncDisposableStack,
): Promise<{ member: Member; wallet: Wallet; provider: JsonRpcProvider }> {
  const folder = await node.openFolder(path);
  const quiet = (): void => undefined;
  const options = { folder, engines: await node.findEngines(), logger: { debug: quiet, info: quiet, warn: quiet } };
  const member = stack.adopt(await node.startMember({ ...options, signal: new AbortController().signal }), (one) =>
    one.stop(),
  );
  const polling = { staticNetwork: true, cacheTimeout: -1, pollingInterval: 200 };
  const provider = new JsonRpcProvider(`${member.url}/rpc`, folder.genesis.deployment.chainId, polling);
  stack.defer(() => provider.destroy());
  return { member, provider, wallet: new Wallet(folder.keys.account, provider) };
}

/** Creates a private network of one validator with the given version of the package. @returns The validator's folder. */
export async function createValidator(
  node: typeof import("@conun/network-node/internal"),
  folder: string,
  options: { readonly closed?: boolean } = {},
): Promise<string> {
  const [{ path }] = (await node.foundNetwork({
    name: "released",
    path: folder,
    chainId: 4021,
    members: [{ name: "first", country: "KR", host: "127.0.0.1", listen: "127.0.0.1", port: RECORDED_PORT }],
    startAnvil: (hardfork) => startAnvil("--hardfork", hardfork).then(({ url, stop }) => ({ rpc: url, stop })),
    signal: new AbortController().signal,
    ...options,
  })) as [MemberFolder];
  return path;
}

/** Writes a folder that is or holds that of a stopped validator to `NAME.br`, and its description to `NAME.json`. */
export function saveValidator(path: string, name: string, facts: object): void {
  for (const file of globSync(TRANSIENT, { cwd: path })) rmSync(join(path, file));
  pack(path, `${name}.br`);
  writeFileSync(`${name}.json`, `${JSON.stringify(facts, undefined, 2)}\n`);
}

/** Records the folder of a private network's only validator. Needs geth and CometBFT. */
export async function recordValidator(release: Release, folder: string, out: string): Promise<void> {
  const node = await release.module<typeof import("@conun/network-node/internal")>("network-node/src/internal.ts");
  const path = await createValidator(node, join(folder, "validators"));
  saveValidator(path, join(out, "validator"), await useValidator(node, path));
}

async function useValidator(
  node: typeof import("@conun/network-node/internal"),
  path: string,
): Promise<ValidatorFacts> {
  await using stack = new AsyncDisposableStack();
  const { member, wallet } = await runValidator(node, path, stack);
  await member.founded(AbortSignal.timeout(200_000));
  const receipt = await (await wallet.sendTransaction({ to: RECIPIENT, value: 1 })).wait();
  if (receipt === null) throw new Error("The transfer has no receipt.");
  const { hash, blockHash, blockNumber } = receipt;
  const text = "stored by the release";
  const stored = await fetch(`${member.url}/storage/v0/objects?until=4000000000`, { method: "POST", body: text });
  if (!stored.ok) throw new Error(await stored.text());
  const { cid } = await stored.json();
  return {
    transfer: { hash, blockHash, blockNumber },
    object: { cid, text },
  };
}
