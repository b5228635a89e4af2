// The age file that gives a private job's keys to its readers: docs/design/formats.md, "Private jobs".
import { base64, bech32 } from "@scure/base";
import { Encrypter } from "age-encryption";
import * as z from "zod/mini";
import type { Client } from "../client/client.ts";
import { failure } from "../errors/failure.ts";
import type { JobSpec } from "../protocol/market.ts";
import { type Address, ZERO_HASH } from "../protocol/primitives.ts";
import { jobIdOf } from "../protocol/spec.ts";
import { annotationFields } from "../storage/codec/annotations.ts";
import { upgradeEnvelope } from "../storage/codec/earlier-versions.ts";
import type { AccountKey } from "./account-key.ts";
import { paddedLength } from "./cipher.ts";

const word = z.templateLiteral(["0x", z.string().check(z.regex(/^[0-9a-f]{64}$/))]);

const secretsSchema = z.strictObject({
  /** Encrypts the inputs and the results. */
  key: word,
  /** The program before encryption. */
  program: z.strictObject({ id: word, key: word, size: z.int().check(z.nonnegative()) }),
  name: z.string().check(z.maxLength(200)),
  description: z.string().check(z.maxLength(10_000)),
  mediaType: z.string().check(z.maxLength(200)),
  ...annotationFields,
});

const envelopeSchema = z.strictObject({
  kind: z.literal("conun/envelope"),
  version: z.literal(2),
  binding: word,
  secrets: secretsSchema,
});

/** What only the readers of a private job know. */
export type JobSecrets = z.infer<typeof secretsSchema>;

export type JobLabels = Omit<JobSecrets, "key" | "program">;

/** A job on a market. */
export interface BoundJob {
  readonly chainId: number;
  readonly market: Address;
  readonly spec: JobSpec;
}

export const boundJob = ({ chainId, deployment }: Client, spec: JobSpec): BoundJob => ({
  chainId,
  market: deployment.market,
  spec,
});

/** Covers chain, market and the whole specification, except for the digest of the manifest, which holds the envelope. */
const bindingOf = (job: BoundJob): string => jobIdOf({ ...job, spec: { ...job.spec, manifestDigest: ZERO_HASH } });

/** Whether an envelope can be addressed to a text: an age X25519 recipient that is not a point of low order. */
export async function isPublicKey(text: string): Promise<boolean> {
  try {
    if (bech32.decodeToBytes(text).prefix !== "age") return false;
    await encryptTo([text], new Uint8Array(0));
    return true;
  } catch {
    return false;
  }
}

/** The envelope of a job, in base64. @throws ConunError `ARGUMENT_INVALID` for a text that is too long. */
export async function createEnvelope(
  job: BoundJob,
  secrets: JobSecrets,
  publicKeys: readonly string[],
): Promise<string> {
  const parsed = secretsSchema.safeParse(secrets);
  if (!parsed.success) throw failure("ARGUMENT_INVALID", `Not a valid private job: ${z.prettifyError(parsed.error)}`);
  const content = { kind: "conun/envelope", version: 2, binding: bindingOf(job), secrets: parsed.data };
  const json = new TextEncoder().encode(JSON.stringify(content));
  const padded = new Uint8Array(paddedLength(json.length)).fill(0x20);
  padded.set(json);
  return base64.encode(await encryptTo([...new Set(publicKeys)], padded));
}

/** @throws ConunError `JOB_PRIVATE` if it is not addressed to the key, `ENVELOPE_INVALID` if it is not this job's. */
export async function openEnvelope(job: BoundJob, envelope: string, key: AccountKey): Promise<JobSecrets> {
  const content = await key.decrypt(orInvalid(() => base64.decode(envelope)));
  if (content === undefined) {
    const message = "The job is private, and was not encrypted to this account's key.";
    const hint =
      "A private job can be read by its requester, and by the workers that were in its pool when it was posted.";
    throw failure("JOB_PRIVATE", message, { hint });
  }
  const { binding, secrets } = orInvalid(() =>
    envelopeSchema.parse(upgradeEnvelope(JSON.parse(new TextDecoder().decode(content)))),
  );
  if (binding === bindingOf(job)) return secrets;
  throw failure(
    "ENVELOPE_INVALID",
    "The job's envelope was made for another chain, market, requester or specification.",
  );
}

/** An age file for these recipients. */
export function encryptTo(publicKeys: readonly string[], content: Uint8Array): Promise<Uint8Array> {
  const encrypter = new Encrypter();
  for (const publicKey of publicKeys) encrypter.addRecipient(publicKey);
  return encrypter.encrypt(content);
}

function orInvalid<T>(parse: () => T): T {
  try {
    return parse();
  } catch {
    // The parser's error may quote secrets.
    throw failure("ENVELOPE_INVALID", "The job's envelope is malformed, or of a newer version.");
  }
}
