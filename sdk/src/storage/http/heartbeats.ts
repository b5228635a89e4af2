import type { Signer } from "ethers";
import * as z from "zod/mini";
import type { Address } from "../../protocol/primitives.ts";
import { storageError } from "../errors.ts";
import { isHttpAddress, MAX_PROVIDERS } from "../manifest-uri.ts";
import {
  type HeartbeatReport,
  heartbeatMessage,
  type Liveness,
  livenessOf,
  MAX_ASKED_OPERATORS,
} from "../service/heartbeat.ts";
import { within } from "../signals.ts";
import { readJson, send } from "./requests.ts";

const PATH = "v0/heartbeats";
const TIMEOUT_MS = 8_000;

const answerSchema = z.object({
  // A service must not choose any other text for an operator to sign.
  nonce: z.string().check(z.regex(/^[0-9a-f]{32}$/)),
  workers: z.record(z.string(), z.object({ age: z.number(), missed: z.number() })),
});

async function ask(
  url: string,
  operators: readonly Address[],
  signal: AbortSignal,
): Promise<z.infer<typeof answerSchema>> {
  const response = await send({ url }, { path: `${PATH}?operators=${operators.join(",")}`, signal });
  const { data, error } = answerSchema.safeParse(await readJson(response));
  if (data === undefined) throw storageError("STORAGE_UNREACHABLE", `${url} sent no list of heartbeats.`, error);
  return data;
}

/** Tells a storage service that an operator's worker runs. @throws StorageError, also if the service takes no heartbeats. */
export function sendHeartbeat(url: string, operator: Signer, signal?: AbortSignal): Promise<void> {
  return within(url, TIMEOUT_MS, signal, async (limited) => {
    const { nonce } = await ask(url, [], limited);
    const signature = await operator.signMessage(heartbeatMessage(nonce));
    const body = JSON.stringify({ operator: await operator.getAddress(), nonce, signature });
    const headers = { "content-type": "application/json" };
    // A service that has too many heartbeats is not asked again: the next one comes soon.
    await send({ url }, { method: "POST", path: PATH, headers, body, signal: limited }, Number.POSITIVE_INFINITY);
  });
}

/** Asks the HTTP services among some providers. One that is down, or takes no heartbeats, knows of no worker. */
export async function fetchLiveness(
  providers: readonly string[],
  operators: readonly Address[],
  signal?: AbortSignal,
): Promise<Map<Address, Liveness>> {
  const distinct = [...new Set(operators)];
  const reportsAt = async (url: string, limited: AbortSignal): Promise<Record<string, HeartbeatReport>> => {
    const reports: Record<string, HeartbeatReport> = {};
    for (let from = 0; from < distinct.length; from += MAX_ASKED_OPERATORS) {
      const { workers } = await ask(url, distinct.slice(from, from + MAX_ASKED_OPERATORS), limited);
      Object.assign(reports, workers);
    }
    return reports;
  };
  const urls = providers.filter(isHttpAddress).slice(0, MAX_PROVIDERS);
  const answers = await Promise.all(
    urls.map((url) => within(url, TIMEOUT_MS, signal, (limited) => reportsAt(url, limited)).catch(() => undefined)),
  );
  signal?.throwIfAborted();
  const reportsOf = (operator: Address): HeartbeatReport[] =>
    answers.flatMap((reports) => reports?.[operator.toLowerCase()] ?? []);
  return new Map(distinct.map((operator) => [operator, livenessOf(reportsOf(operator))]));
}
