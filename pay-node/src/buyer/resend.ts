import { setTimeout as sleep } from "node:timers/promises";
import { backoffDelay } from "@conun/sdk/internal";
import { payNodeError } from "../errors.ts";
import { REQUIRED } from "./offers.ts";
import type { PayerOptions } from "./options.ts";

/** What proxies answer when they have lost the seller; the 52x are Cloudflare's. */
const PROXY_ERRORS = [502, 503, 504, 520, 521, 522, 523, 524];
const PAUSE_MS = { first: 250, longest: 10_000 } as const;
/** However long an offer says that it lasts. */
const MAX_SECONDS = 3600;
/** JSON up to this size is read whole, so that a connection that breaks in the middle of it is retried too. */
const MAX_BUFFERED_BYTES = 512 * 2 ** 20;

/** Sends a copy of a request. @throws PayNodeError `X402_UNREACHABLE`, or the signal's reason. */
export async function send(request: Request, more: Readonly<Record<string, string>> = {}): Promise<Response> {
  const sent = request.clone();
  for (const [name, value] of Object.entries(more)) sent.headers.set(name, value);
  // A clone's own signal may be collected as garbage before it aborts.
  return fetch(sent, { signal: request.signal }).catch((cause: unknown) => {
    request.signal.throwIfAborted();
    throw payNodeError("X402_UNREACHABLE", `${new URL(request.url).origin} did not answer.`, { cause });
  });
}

interface Resending extends Pick<PayerOptions, "onAttempt"> {
  /** The offer's `maxTimeoutSeconds`. */
  readonly seconds: number;
}

/**
 * Sends a paid request, and the same one again while its response is lost: at least once, and until the offer's time is
 * over. A 402 is returned only from the first attempt. A later one may mean that the payment was taken, so it must
 * not lead to a new payment.
 *
 * @throws PayNodeError `X402_UNREACHABLE`, with the key in `details.idempotencyKey`; or the signal's reason.
 */
export async function sendPaid(
  request: Request,
  payment: Readonly<Record<string, string>>,
  { seconds, onAttempt }: Resending,
): Promise<Response> {
  const { signal } = request;
  const idempotencyKey = request.headers.get("idempotency-key") ?? crypto.randomUUID();
  const deadline = performance.now() + 1000 * Math.min(seconds, MAX_SECONDS);
  const lost = (why: string, cause?: unknown): Error =>
    payNodeError("X402_UNREACHABLE", `The response to a paid request was lost, and ${why}.`, {
      hint: `The payment may have been taken, and a plain retry pays again. Repeat the request with the header "Idempotency-Key: ${idempotencyKey}": a CONUN gateway or shop then returns what was paid for.`,
      details: { idempotencyKey },
      cause,
    });
  for (let resends = 0; ; resends++) {
    onAttempt?.(resends + 1, idempotencyKey);
    let cause: unknown;
    const answer = await send(request, { ...payment, "idempotency-key": idempotencyKey })
      .then(buffered)
      .catch((error: unknown) => {
        signal.throwIfAborted();
        cause = error;
      });
    if (answer !== undefined) {
      const isResend = resends > 0;
      const isRefused = isResend && answer.status === 402;
      if (!isRefused && !isProxyError(answer) && !(isResend && isBusy(answer))) return answer;
      await answer.body?.cancel().catch(() => undefined);
      if (isRefused && !isInUse(answer)) throw lost("the seller refuses the same payment now");
      cause = new Error(`Status ${answer.status}`);
    }
    const left = deadline - performance.now();
    if (resends > 0 && left <= 0)
      throw lost(`${new URL(request.url).origin} gave none before the offer expired`, cause);
    const wanted = 1000 * Number(answer?.headers.get("retry-after")) || 0;
    const pause = Math.min(
      Math.max(wanted, backoffDelay(resends, PAUSE_MS.first)),
      PAUSE_MS.longest,
      Math.max(0, left),
    );
    await sleep(pause, undefined, { signal }).catch(() => signal.throwIfAborted());
  }
}

/** A seller's own 502 or 503 says what became of the payment, or when to come back. */
const isProxyError = ({ status, headers }: Response): boolean =>
  PROXY_ERRORS.includes(status) && !headers.has("payment-response") && !headers.has("retry-after");

const isBusy = ({ status, headers }: Response): boolean =>
  [408, 429, 503].includes(status) && !headers.has("payment-response");

/** Whether a 402 says that the first attempt is still being served. */
const isInUse = ({ headers }: Response): boolean =>
  /"error":\s*"\w*(channel_busy|authorization_in_use)"/.test(
    Buffer.from(headers.get(REQUIRED) ?? "", "base64").toString(),
  );

async function buffered(answer: Response): Promise<Response> {
  const { headers } = answer;
  const isJson = headers.get("content-type")?.startsWith("application/json") === true;
  const isBounded =
    !headers.has("content-encoding") && Number(headers.get("content-length") ?? Infinity) <= MAX_BUFFERED_BYTES;
  if (isJson && isBounded) await answer.clone().arrayBuffer();
  return answer;
}
