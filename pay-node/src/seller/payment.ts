import { createHash } from "node:crypto";
import { NOBODY } from "@conun/sdk";
import { decodePaymentSignatureHeader } from "@x402/core/http";
import { isCanonicalEcdsaSignature } from "@x402/evm";
import { getAddress } from "viem";
import { z } from "zod";
import { Refusal } from "./types.ts";

const HEADER = "payment-signature";

const address = z
  .string()
  .regex(/^0x[0-9a-f]{40}$/i)
  .transform((text) => getAddress(text));
const hex = (digits: string) =>
  z
    .string()
    .regex(new RegExp(`^0x[0-9a-f]{${digits}}$`, "i"))
    .transform((text) => text.toLowerCase() as `0x${string}`);
const word = hex("64");
const digits = z.string().regex(/^(0|[1-9]\d{0,77})$/);

/** The contract takes a signature in one form only; x402's check takes four, and one other would stop the claim of all channels. */
const voucherSignature = hex("130").refine((one) => /1[bc]$/.test(one) && isCanonicalEcdsaSignature(one));

const inChannel = {
  channelConfig: z.object({
    payer: address,
    // Without this key a contract would sign vouchers, and could take its word back.
    payerAuthorizer: address.refine((one) => one !== NOBODY),
    receiver: address,
    receiverAuthorizer: address,
    token: address,
    withdrawDelay: z.int().nonnegative(),
    salt: word,
  }),
  voucher: z.object({ channelId: word, maxClaimableAmount: digits, signature: voucherSignature }),
};
const channelPayload = z.discriminatedUnion("type", [
  z.object({ type: z.literal("voucher"), ...inChannel }),
  z.object({ type: z.literal("refund"), ...inChannel, amount: digits.optional() }),
  z.object({
    type: z.literal("deposit"),
    ...inChannel,
    deposit: z.object({ amount: digits, authorization: z.looseObject({}) }),
  }),
]);

const signed = { signature: hex("2,4096"), salt: word.optional(), saltNonce: word.optional() };
const transferPayload = z.union([
  z.object({ ...signed, authorization: z.looseObject({ from: address, nonce: word }) }),
  z.object({ ...signed, permit2Authorization: z.looseObject({ from: address, nonce: digits }) }),
]);

const envelope = z.object({
  x402Version: z.literal(2),
  accepted: z.object({
    scheme: z.string(),
    network: z.string(),
    asset: address,
    amount: digits,
    extra: z.object({ quote: z.string(), captureDeadline: z.int(), refundDeadline: z.int() }).partial().default({}),
  }),
  // Only what a payer may send: x402's facilitator also takes a seller's orders, to claim, to capture and to void.
  payload: z.union([channelPayload, transferPayload]),
  extensions: z.record(z.string(), z.unknown()).nullish(),
});

export type ChannelPayload = z.infer<typeof channelPayload>;
export type TransferPayload = z.infer<typeof transferPayload>;
/** What a request brings to pay with. Its form is checked, nothing else. */
export type Payment = z.infer<typeof envelope>;

export const isPaying = (request: Request): boolean => request.headers.has(HEADER);

/** @throws Refusal */
export function paymentOf(request: Request): Payment {
  try {
    return envelope.parse(decodePaymentSignatureHeader(request.headers.get(HEADER) ?? ""));
  } catch {
    throw new Refusal("invalid_payload", "The header PAYMENT-SIGNATURE holds no payment of x402, version 2.");
  }
}

export const authorizationOf = (payload: TransferPayload) =>
  "authorization" in payload ? payload.authorization : payload.permit2Authorization;

/** The same for a payment that is sent again, also where a client signs its voucher anew. It proves no payer: the chain shows signatures. */
export function idOf({ payload }: Payment, subject: string): string {
  const { signature } = "voucher" in payload ? payload.voucher : payload;
  return createHash("sha256").update(`${signature} ${subject}`).digest("hex");
}
