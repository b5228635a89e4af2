import { X402_ADDRESSES } from "@conun/contracts";
import { encodePaymentRequiredHeader } from "@x402/core/http";
import type { PaymentRequired, PaymentRequirements } from "@x402/core/types";

/** By default nginx refuses a response whose headers exceed 4 KiB; the others of a 402 take up to 330 bytes. */
const MAX_LENGTH = 4096 - 330;

/** Values that x402 clients assume if a field is missing. */
const DEFAULTS: Readonly<Record<string, string>> = {
  assetTransferMethod: "eip3009",
  paymentFlow: "escrow",
  operatorType: "delegated",
  authCaptureEscrow: X402_ADDRESSES.escrow,
};
/** Fields that only the seller reads, and that it rebuilds itself. */
const SELLER_ONLY = ["captureMode"];

/**
 * The `PAYMENT-REQUIRED` header. Where it would not pass a default proxy, it omits what no client needs; the body of the
 * 402 has everything. With two or more stablecoins it stays too long.
 *
 * @param isPublic Whether what is sold is public, so that a payment needs no secret (`asker`).
 * @param refusedAsset The token of a payment that was refused.
 */
export function requiredHeader(asked: PaymentRequired, isPublic: boolean, refusedAsset?: string): string {
  const whole = encodePaymentRequiredHeader(asked);
  if (whole.length <= MAX_LENGTH) return whole;
  const isNeeded = ([name, value]: [string, unknown]): boolean =>
    DEFAULTS[name] !== value && !SELLER_ONLY.includes(name) && !(isPublic && name === "asker");
  const compact = (offer: PaymentRequirements): PaymentRequirements => ({
    ...offer,
    extra: Object.fromEntries(Object.entries(offer.extra).filter(isNeeded)),
  });
  const inToken = asked.accepts.filter(({ asset }) => asset === refusedAsset);
  const accepts = (inToken.length > 0 ? inToken : asked.accepts).map(compact);
  return encodePaymentRequiredHeader({ ...asked, resource: { url: asked.resource.url }, accepts });
}
