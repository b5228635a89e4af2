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
  MAX_REPORT_BYTES,
} from "../service/heartbeat.ts";
import { within } from "../signals.ts";
import { readJson, send } from "./requests.ts";

const PATH = "v0/heartbeats";
const TIMEOUT_MS = 8_000;
/** Quoting can double the size of a report. */
const MAX_ANSWER_BYTES = MAX_ASKED_OPERATORS * (2 * MAX_REPORT_BYTES + 1_024);

const reportSchema = z.optional(z.object({ text: z.string(), age: z.number() }));
const answerSchema = z.object({
  // A service must not choose any other text for an operator to sign.
  nonce: z.string().check(z.regex(/^[0-9a-f]{32}$/)),
  workers: z.record(z.string(), z.object({ age: z.number(), missed: z.number(), report: reportSchema })),
});

async function ask(
  url: string,
  operators: readonly Address[],
  signal: AbortSignal,
  withReports = false,
): Promise<z.infer<typeof answerSchema>> {
  const path = `${PATH}?operators=${operators.join(",")}${withReports ? "&reports" : ""}`;
  const response = await send({ url }, { path, signal });
  const { data, error } = answerSchema.safeParse(await readJson(response, MAX_ANSWER_BYTES));
  if (data === undefined) throw storageError("STORAGE_UNREACHABLE", `${url} sent no list of heartbeats.`, error);
  return data;
}

interface Attachment {
  readonly report?: string | undefined;
  /** Whether it is sent between the regular heartbeats, because the report has changed. */
  readonly isUpdate?: boolean;
}

/** Tells a storage service that an operator's worker runs. @throws StorageError */
export function sendHeartbeat(
  url: string,
  operator: Signer,
  signal?: AbortSignal,
  attachment: Attachment = {},
): Promise<void> {
  return within(url, TIMEOUT_MS, signal, async (limited) => {
    const { nonce } = await ask(url, [], limited);
    const signature = await operator.signMessage(heartbeatMessage(nonce, attachment.report));
    const body = JSON.stringify({ operator: await operator.getAddress(), nonce, signature, ...attachment });
    const path = attachment.report === undefined ? PATH : `${PATH}?report`;
    const headers = { "content-type": "application/json" };
    // A service that has too many heartbeats is not asked again: the next one comes soon.
    await send({ url }, { method: "POST", path, headers, body, signal: limited }, Number.POSITIVE_INFINITY);
  });
}

/** Asks the HTTP services among some providers. One that is down knows of no worker. */
export async function fetchHeartbeats(
  providers: readonly string[],
  operators: readonly Address[],
  { withReports = false, signal }: { readonly withReports?: boolean; readonly signal: AbortSignal | undefined },
): Promise<Map<Address, HeartbeatReport[]>> {
  const distinct = [...new Set(operators)];
  const reportsAt = async (url: string, limited: AbortSignal): Promise<Record<string, HeartbeatReport>> => {
    const reports: Record<string, HeartbeatReport> = {};
    for (let from = 0; from < distinct.length; from += MAX_ASKED_OPERATORS) {
      const { workers } = await ask(url, distinct.slice(from, from + MAX_ASKED_OPERATORS), limited, withReports);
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
  return new Map(distinct.map((operator) => [operator, reportsOf(operator)]));
}

export async function fetchLiveness(
  providers: readonly string[],
  operators: readonly Address[],
  signal?: AbortSignal,
): Promise<Map<Address, Liveness>> {
  const heartbeats = await fetchHeartbeats(providers, operators, { signal });
  return new Map([...heartbeats].map(([operator, records]) => [operator, livenessOf(records)]));
}
