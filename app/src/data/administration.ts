import type { UsageReport, UserUsage } from "@conun/sdk/internal";
import {
  type Decision,
  type DecisionAnswer,
  type DirectoryMachine,
  getDirectory,
  sendDecision,
} from "@conun/sdk/internal/pools";
import { refusalWords } from "../text/administration.ts";
import { chainClient } from "./client.ts";
import { servingValidator } from "./invitation.ts";
import { type Query, useQuery } from "./query.ts";

const EVERY_MS = 5_000;

/** What the administrator manages. */
export interface Administration {
  readonly users: readonly UserUsage[];
  readonly machines: readonly DirectoryMachine[];
  /** Has the server record a decision, and reads everything again. @throws The refusal, in the reader's language. */
  readonly decide: (decision: Decision) => Promise<DecisionAnswer>;
}

/** Undefined for all but the administrator, and inside another site's frame, which could lay its own page over the buttons. */
export function useAdministration(usage: Query<UsageReport>, status: Query<unknown>): Administration | undefined {
  const { users = [], caller } = usage.known.value.data ?? {};
  const isOffered = window.top === window && users.some((user) => user.name === caller && user.isAdministrator);
  const read = async (signal: AbortSignal) => getDirectory(await chainClient(), { signal });
  const directory = useQuery(isOffered ? "directory of machines" : undefined, read, { every: EVERY_MS });
  if (!isOffered) return undefined;
  const decide = async (decision: Decision): Promise<DecisionAnswer> => {
    const answer = await sendDecision(servingValidator(), decision);
    for (const query of [usage, status, directory]) query.reload();
    if (answer.refusal !== undefined) throw Object.assign(new Error(refusalWords[answer.refusal]), { hint: "" });
    return answer;
  };
  return { users, machines: directory.known.value.data?.machines ?? [], decide };
}
