// What the scheduler's HTTP routes have in common.
import { CODES } from "../gateway/calls.ts";
import type { Peer } from "./cluster.ts";
import type { SchedulerServer } from "./server.ts";
import type { TaskTable } from "./table.ts";

export interface Query {
  readonly place: URL;
  /** Undefined for a machine or a validator, which can list jobs but has none. */
  readonly caller: Peer | undefined;
  readonly table: TaskTable;
  readonly server: Pick<SchedulerServer, "waitReasonOf" | "carryOut">;
}

interface Refusal {
  readonly status: number;
  readonly code: number;
  readonly message: string;
}

export type Answer = { readonly body: object } | Refusal;

export const INVALID: Refusal = { status: 400, code: CODES.params, message: "the query is invalid" };
export const NO_JOB: Refusal = { status: 404, code: CODES.params, message: "there is no such job" };
export const UNSAVED: Refusal = { status: 503, code: CODES.down, message: "the table cannot be saved" };

/** Whether a caller may read, stop and free the jobs of a user. */
export const mayManage = (caller: Peer | undefined, user: string): boolean =>
  user === caller?.name || caller?.isAdministrator === true;
