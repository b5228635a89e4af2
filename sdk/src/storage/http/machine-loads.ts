import * as z from "zod/mini";
import type { Address } from "../../protocol/primitives.ts";
import { storageError } from "../errors.ts";
import { isHttpAddress, MAX_PROVIDERS } from "../manifest-uri.ts";
import { MAX_ASKED_OPERATORS } from "../service/heartbeat.ts";
import type { LoadHistory } from "../service/machine-load.ts";
import { within } from "../signals.ts";
import { readJson, send } from "./requests.ts";

const TIMEOUT_MS = 8_000;
const MAX_ANSWER_BYTES = MAX_ASKED_OPERATORS * 32_768;

const samples = z.array(z.tuple([z.number(), z.number(), z.number()]));
const answerSchema = z.object({
  workers: z.record(z.string(), z.object({ threads: z.number(), totalMib: z.number(), samples })),
});

async function loadsAt(
  url: string,
  operators: readonly Address[],
  seconds: number,
  signal: AbortSignal,
): Promise<Record<string, LoadHistory>> {
  const loads: Record<string, LoadHistory> = {};
  for (let from = 0; from < operators.length; from += MAX_ASKED_OPERATORS) {
    const asked = operators.slice(from, from + MAX_ASKED_OPERATORS).join(",");
    const response = await send({ url }, { path: `v0/heartbeats/loads?operators=${asked}&seconds=${seconds}`, signal });
    const { data, error } = answerSchema.safeParse(await readJson(response, MAX_ANSWER_BYTES));
    if (data === undefined) throw storageError("STORAGE_UNREACHABLE", `${url} sent no history of loads.`, error);
    Object.assign(loads, data.workers);
  }
  return loads;
}

/**
 * Each operator's load in the last `seconds`, from the service that has most of it. An operator without any is left out.
 *
 * @throws StorageError if no service answers.
 */
export async function fetchLoads(
  providers: readonly string[],
  operators: readonly Address[],
  { seconds, signal }: { readonly seconds: number; readonly signal?: AbortSignal | undefined },
): Promise<Map<Address, LoadHistory>> {
  const urls = providers.filter(isHttpAddress).slice(0, MAX_PROVIDERS);
  const answers = await Promise.allSettled(
    urls.map((url) => within(url, TIMEOUT_MS, signal, (limited) => loadsAt(url, operators, seconds, limited))),
  );
  const served = answers.flatMap((answer) => (answer.status === "fulfilled" ? [answer.value] : []));
  if (served.length === 0 && answers[0]?.status === "rejected") throw answers[0].reason;
  const histories = new Map<Address, LoadHistory>();
  for (const operator of operators) {
    const known = served.flatMap((loads) => loads[operator.toLowerCase()] ?? []);
    const [longest] = known.sort((a, b) => b.samples.length - a.samples.length);
    if (longest !== undefined) histories.set(operator, longest);
  }
  return histories;
}
