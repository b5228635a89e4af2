import { describeError } from "@conun/sdk";
import type { RetryOptions } from "@conun/sdk/internal";
import type { Logger } from "pino";

/** A worker waits for the chain without a limit: if it gave up, it could not reveal the results that it has committed. */
export const withoutLimit = (log: Pick<Logger, "warn">): RetryOptions => ({
  seconds: Number.POSITIVE_INFINITY,
  pauseMs: 3_000,
  onRetry: (error) => log.warn({ error: describeError(error) }, "the chain does not answer; trying again"),
});
