import { createHash, generateKeyPairSync, randomBytes } from "node:crypto";
import type { Address } from "@conun/sdk";
import { computeAddress, hexlify, SigningKey } from "ethers";
import { z } from "zod";

const secret = z.string().regex(/^0x[0-9a-f]{64}$/);
/** As CometBFT keeps them: the secret, then the public key. */
const pair = z.string().regex(/^0x[0-9a-f]{128}$/);

export const keysSchema = z.object({
  version: z.literal(1),
  /** Votes, and holds the member's CON and coins. */
  account: secret,
  /** Signs blocks. */
  consensus: pair,
  /** By these the engines of other members know this one's. */
  consensusPeer: pair,
  executionPeer: secret,
  /** Signs receipts for outputs, and is the same at all members. Who joins gets it with its seat. */
  keeper: secret.optional(),
  /** The secret of the invitation with which a newcomer follows a closed network until it is a validator. */
  invitation: z.string().optional(),
  /** Whether that was an HTTPS invitation, which is never sent in clear text. */
  invitationNeedsTls: z.boolean().optional(),
});

/** A member's secrets, in keys.json. */
export type Keys = z.output<typeof keysSchema>;

export const newSecret = (): string => hexlify(randomBytes(32));

function newPair(): string {
  const { d = "", x = "" } = generateKeyPairSync("ed25519").privateKey.export({ format: "jwk" });
  return hexlify(Buffer.concat([d, x].map((part) => Buffer.from(part, "base64url"))));
}

export const newKeys = (): Keys => ({
  version: 1,
  account: newSecret(),
  consensus: newPair(),
  consensusPeer: newPair(),
  executionPeer: newSecret(),
});

export const accountOf = ({ account }: Keys): Address => computeAddress(account) as Address;

export const publicKeyOf = (keyPair: string): Buffer => Buffer.from(keyPair.slice(-64), "hex");

/** What CometBFT calls a public key, as a peer and as a signer. */
export const fingerprintOf = (key: Uint8Array): string => createHash("sha256").update(key).digest("hex").slice(0, 40);

/** What geth calls a peer. */
export const enodeIdOf = ({ executionPeer }: Keys): string => SigningKey.computePublicKey(executionPeer).slice(4);
