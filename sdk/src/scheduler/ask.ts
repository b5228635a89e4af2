import { fetchWithCredentials } from "../credentials.ts";
import { failure } from "../errors/failure.ts";
import { refusalIn } from "../rpc/refusals.ts";

const TIMEOUT_MS = 10_000;

/** A request to one of the scheduler's HTTP routes. @throws ConunError `INVITATION_REFUSED`, `NETWORK_UNREACHABLE`, `ARGUMENT_INVALID`. */
export async function askScheduler<Answer>(
  validator: string,
  { method = "GET", path }: { readonly method?: "GET" | "POST"; readonly path: string },
  fields: Readonly<Record<string, string | number | undefined>>,
  signal: AbortSignal | undefined,
): Promise<Answer> {
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries(fields)) if (value !== undefined) query.set(name, String(value));
  const unreachable = (cause: unknown): never => {
    signal?.throwIfAborted();
    throw failure("NETWORK_UNREACHABLE", `The scheduler at ${validator} does not answer.`, { cause });
  };
  const limited = AbortSignal.any([AbortSignal.timeout(TIMEOUT_MS), ...(signal ? [signal] : [])]);
  const url = `${validator}${path}?${query}`;
  const response = await fetchWithCredentials(url, { method, signal: limited }).catch(unreachable);
  const body = await response.json().catch(unreachable);
  if (response.ok) return body as Answer;
  const reason = String(Object(body).error?.message);
  if (response.status >= 429) return unreachable(reason);
  const refusal = refusalIn(response.status, (name) => response.headers.get(name));
  throw refusal ?? failure("ARGUMENT_INVALID", `The scheduler refuses the request: ${reason}.`);
}
