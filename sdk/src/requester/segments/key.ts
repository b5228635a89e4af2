import { toHex } from "@conun/vm";
import { concat, keccak, toBytes } from "@conun/vm/internal";
import { BaseWallet, computeAddress, SigningKey } from "ethers";
import type { Client } from "../../client/client.ts";
import { createClient } from "../../client/create.ts";
import { secretSignature } from "../../client/secret-signature.ts";
import { signing } from "../../client/write.ts";
import { failure } from "../../errors/failure.ts";
import { hasMembers } from "../../protocol/own-chain.ts";
import { type Address, type Hex, type JobId, ZERO_HASH } from "../../protocol/primitives.ts";
import type { SegmentJob } from "../types/long-run.ts";

const TYPES = {
  RunKey: [
    { name: "warning", type: "string" },
    { name: "jobId", type: "bytes32" },
  ],
};
const WARNING = "Whoever has this signature can spend the budget of this long run.";

/** The private key of a run: from a secret if one is given, else from the requester's signature. Throws `RUN_KEY_INVALID`. */
export async function deriveRunKey(job: SegmentJob, secret: Hex | undefined): Promise<Hex> {
  if (secret !== undefined && !/^0x[0-9a-fA-F]{64}$/.test(secret)) {
    throw failure("RUN_KEY_INVALID", "key: give 32 bytes in hexadecimal, after 0x.");
  }
  const seed = secret === undefined ? await signatureOf(job.client, job.id) : toBytes(secret);
  return toHex(keccak(concat([new TextEncoder().encode("conun/v1/run-key"), toBytes(job.id), seed])));
}

export const accountOfKey = (key: Hex): Address => computeAddress(key) as Address;

const stable = new WeakSet<Client>();

/** Throws `RUN_KEY_INVALID` unless run keys can be derived from the signer again. It signs twice, for a job that cannot exist. */
export async function requireStableKey(client: Client): Promise<void> {
  if (stable.has(client)) return;
  const sign = async (): Promise<Hex> => toHex(await signatureOf(client, ZERO_HASH as JobId));
  const first = await sign();
  if (first !== (await sign())) {
    throw failure("RUN_KEY_INVALID", "The signer signs the same message differently, so the run key would get lost.");
  }
  stable.add(client);
}

async function signatureOf(client: Client, id: JobId): Promise<Uint8Array> {
  const message = { warning: WARNING, jobId: id };
  const seed = await secretSignature(client, {
    name: "CONUN long runs",
    types: TYPES,
    message,
    purpose: "the run key",
  });
  if (seed !== undefined) return seed;
  const { address } = signing(client);
  throw failure("RUN_KEY_INVALID", `${address} does not sign with a private key, so no run key can be derived.`);
}

const LOOPBACK = /^(localhost|127(\.\d+){3}|\[::1\])$/;

/** Whether a run key may be sent to a URL: over TLS, on this machine, or to a validator that is also the client's RPC endpoint. */
export function mayReceiveKey({ deployment, rpc }: Pick<Client, "deployment" | "rpc">, url: string): boolean {
  const { protocol, hostname, origin } = new URL(url);
  if (protocol === "https:" || LOOPBACK.test(hostname)) return true;
  const isValidator = (endpoint: { url: string }) =>
    URL.canParse(endpoint.url) && new URL(endpoint.url).origin === origin;
  return hasMembers(deployment) && rpc?.health().some(isValidator) === true;
}

/** A client that shares a connection and signs with a run key. Closing it leaves the connection open. */
export function clientOfKey({ provider, deployment, pollingMs, maxLogRange }: Client, key: Hex): Promise<Client> {
  // `Wallet` would add keystores and mnemonics to a browser's bundle.
  const signer = new BaseWallet(new SigningKey(key));
  return createClient({ rpc: provider, signer, deployment, pollingMs, maxLogRange });
}
