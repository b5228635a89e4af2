import { fetchWithCredentials } from "../../credentials.ts";

/** A subgraph cannot be used, for the reason that the message gives: whoever asks goes to the chain. */
export class SubgraphUnusable extends Error {}

/** How to reach a subgraph. */
export interface GraphEndpoint {
  readonly url: string;
  /** For one request. */
  readonly seconds: number;
  readonly signal: AbortSignal | undefined;
}

/** Values go into variables, never into a query's text. */
export type Variables = Readonly<Record<string, unknown>>;

type Envelope = { readonly data?: unknown; readonly errors?: readonly { readonly message?: unknown }[] } | null;

/** Characters of a strange message that are told. */
const TOLD = 200;

/** The `data` of a subgraph's answer, unchecked. Throws {@link SubgraphUnusable}, and the signal's reason. */
export async function post(
  { url, seconds, signal }: GraphEndpoint,
  query: string,
  variables: Variables,
): Promise<unknown> {
  const late = AbortSignal.timeout(seconds * 1000);
  const request = {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ query, variables }),
    signal: signal === undefined ? late : AbortSignal.any([signal, late]),
  };
  let response: Response | undefined;
  let answer: Envelope = null;
  try {
    response = await fetchWithCredentials(url, request);
    if (response.ok) answer = (await response.json()) as Envelope;
  } catch (cause) {
    signal?.throwIfAborted();
    const otherwise = cause instanceof SyntaxError ? "'s answer is not JSON" : " cannot be reached";
    throw new SubgraphUnusable(`The subgraph${late.aborted ? ` did not answer in ${seconds} s` : otherwise}.`, {
      cause,
    });
  }
  if (!response.ok) throw new SubgraphUnusable(`The subgraph answers with HTTP status ${response.status}.`);
  const complaint = answer?.errors?.[0]?.message;
  if (complaint === undefined) return answer?.data;
  if (complaint === "indexing_error")
    throw new SubgraphUnusable("The subgraph failed at an event, and went no further.");
  // A stranger's message, without anything that a terminal would obey.
  throw new SubgraphUnusable(
    `The subgraph refuses: ${String(complaint)
      .replace(/\p{C}+/gu, " ")
      .slice(0, TOLD)}`,
  );
}
