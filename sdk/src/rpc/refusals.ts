import { ConunError } from "../errors/error.ts";
import { failure } from "../errors/failure.ts";
import { accessRefusalIn, QUOTA_ERROR } from "../protocol/access.ts";
import { rpcErrorIn } from "./answers.ts";

/** `INVITATION_REFUSED` if a response is a validator's refusal to admit the caller. */
export function refusalIn(status: number, header: (name: string) => string | null | undefined): ConunError | undefined {
  const refusal = accessRefusalIn(status, header);
  return refusal && failure("INVITATION_REFUSED", refusal.message, { details: { reason: refusal.reason } });
}

/** Whether an error is a validator's refusal of an invitation. */
export const isInvitationRefused = (error: unknown): error is ConunError =>
  error instanceof ConunError && error.code === "INVITATION_REFUSED";

/** `QUOTA_EXCEEDED` if a provider's error is a validator's refusal by the terms of an invitation. */
export function quotaErrorIn(error: unknown): ConunError | undefined {
  const { code, message } = rpcErrorIn(error) ?? {};
  if (code !== QUOTA_ERROR) return undefined;
  const text = String(message).slice(0, 400);
  return failure("QUOTA_EXCEEDED", text.replace(/^not authorized: /, "").replace(/\p{C}+/gu, " "));
}
