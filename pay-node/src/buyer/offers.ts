import { type Address, sameAddress } from "@conun/sdk";
import { decodePaymentRequiredHeader, encodePaymentRequiredHeader } from "@x402/core/http";
import { PaymentRequiredV2Schema } from "@x402/core/schemas";
import type { PaymentRequired } from "@x402/core/types";
import { payNodeError } from "../errors.ts";

export const REQUIRED = "payment-required";

/** A seller's words, fit for a message. */
export const quoted = (text: unknown): string =>
  String(text)
    .replace(/[\p{Cc}\p{Cf}]/gu, " ")
    .slice(0, 300);

/** What a 402 asks for, with the offers of one chain and token alone. @throws PayNodeError `X402_NOT_PAYABLE`. */
export function offersOf(answer: Response, network: string, token: Address): PaymentRequired {
  const asked = requiredBy(answer);
  const accepts = asked.accepts.filter(
    (one) => one.network === network && sameAddress(one.asset, token) && /^[1-9]\d{0,37}$/.test(one.amount),
  );
  if (accepts.length > 0) return { ...asked, accepts };
  const others = new Set(asked.accepts.map((one) => `${one.asset} on ${one.network}`));
  throw payNodeError(
    "X402_NOT_PAYABLE",
    `The seller takes no ${token} on ${network}, but ${quoted([...others].join(", "))}.`,
  );
}

function requiredBy({ headers }: Response): PaymentRequired {
  try {
    const asked = decodePaymentRequiredHeader(headers.get(REQUIRED) ?? "");
    PaymentRequiredV2Schema.parse(asked);
    return asked;
  } catch {
    const hint = "Pay it as its page describes.";
    throw payNodeError("X402_NOT_PAYABLE", "The seller asks for a payment, but not by x402 in version 2.", { hint });
  }
}

/** The headers of an answer; those of a 402 with our offers alone, since x402's client takes the first for its channel's. */
export function narrowed(answer: Response, network: string, token: Address): Headers {
  const headers = new Headers(answer.headers);
  if (answer.status === 402 && headers.has(REQUIRED)) {
    headers.set(REQUIRED, encodePaymentRequiredHeader(offersOf(answer, network, token)));
  }
  return headers;
}
