import type * as z from "zod/mini";
import type { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import { type GraphEndpoint, post, SubgraphUnusable, type Variables } from "./post.ts";

/** A question in GraphQL. */
export interface GraphQuery<T> {
  readonly text: string;
  /** What the answer's `data` has to be. */
  readonly data: z.ZodMiniType<T>;
}

/** The error for a subgraph that cannot be used. */
export function unusable(why: string, cause?: unknown): ConunError {
  return failure("SUBGRAPH_UNUSABLE", why, cause === undefined ? {} : { cause });
}

/** Asks a subgraph. Throws `SUBGRAPH_UNUSABLE` for whatever is not the answer, and the signal's reason. */
export async function request<T>(
  endpoint: GraphEndpoint,
  { text, data }: GraphQuery<T>,
  variables: Variables,
): Promise<T> {
  const answer = await post(endpoint, text, variables).catch((error: unknown) => {
    throw error instanceof SubgraphUnusable ? unusable(error.message, error.cause) : error;
  });
  const told = data.safeParse(answer);
  if (told.success) return told.data;
  const where = told.error.issues[0]?.path.join(".") ?? "";
  throw unusable(`The subgraph gave an unexpected answer${where && `, at ${where}`}.`, told.error);
}
