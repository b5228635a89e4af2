// The takeover file: docs/design/formats.md.
import type { Address, Hex } from "@conun/sdk";
import { z } from "zod";
import { SLOTS } from "./layout.ts";
import { unproved } from "./proof/state.ts";

/** Holders that a takeover may have. */
export const MOST_HOLDERS = 250_000;
export const MOST_FILE_BYTES = 256 * 2 ** 20;

const bytes = z.custom<Hex>((text) => typeof text === "string" && text.length % 2 === 0 && /^0x[0-9a-f]*$/.test(text));
const address = z.string().regex(/^0x[0-9a-f]{40}$/) as z.ZodType<Address>;
const whole = z
  .string()
  .regex(/^\d{1,78}$/)
  .transform(BigInt);
const slot = whole.refine((value) => SLOTS.includes(value));
const distinct = (items: readonly string[]): boolean => new Set(items).size === items.length;
const addresses = z.array(address).refine(distinct);

const job = z.strictObject({ spec: bytes, payers: addresses });
const inside = z.strictObject({ contract: address, accounts: addresses, jobs: z.array(job) });

const schema = z.strictObject({
  kind: z.literal("conun/takeover"),
  version: z.literal(1),
  chainId: z.int().positive(),
  header: bytes,
  token: address,
  decimals: z.int().min(0).max(18),
  layout: z.strictObject({ compiler: z.enum(["solidity", "vyper"]), balances: slot, supply: slot }),
  balances: z.record(address, whole),
  inside: z.array(inside),
  contracts: addresses,
  names: z.record(address, z.string().regex(/^[a-zA-Z ]{1,32}$/)),
  proof: z.array(bytes),
});

export type TakeoverFile = z.output<typeof schema>;
/** One of CONUN's contracts, and who may have something in it. */
export type Inside = z.output<typeof inside>;

export const formatTakeover = (file: TakeoverFile): string =>
  `${JSON.stringify(file, (_, value) => (typeof value === "bigint" ? String(value) : value), 1)}\n`;

/** Reads its form, and nothing of its proofs. Throws `TAKEOVER_INVALID`. */
export function parseTakeover(text: string): TakeoverFile {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw unproved("That is not a takeover file, or it is incomplete.");
  }
  const { data, error } = schema.safeParse(value);
  if (data !== undefined) return data;
  const [place = "kind"] = error.issues[0]?.path ?? [];
  if (place === "kind") throw unproved("That is not a takeover file.");
  if (place === "version") throw unproved("The takeover file has a version that this release does not know.");
  throw unproved(`The takeover file is damaged in "${String(place)}".`);
}
