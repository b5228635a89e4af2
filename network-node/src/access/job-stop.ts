import type { Client, JobId } from "@conun/sdk";
import { IDS_PER_STOP, STOPPED_SECONDS } from "@conun/sdk/internal/pools";
import { findPosting } from "@conun/sdk/internal/status";
import { z } from "zod";
import { CODES, Refusal } from "../gateway/calls.ts";
import type { Access } from "./access.ts";
import { denied } from "./denied.ts";
import type { User } from "./ledger.ts";
import type { AccessRecord } from "./records.ts";

/** Characters of an address. The key of a task stream begins with its requester's. */
const ACCOUNT_LENGTH = 42;

const stopParams = z.tuple([
  z.object({
    ids: z
      .array(z.string().regex(/^0x([\da-f]{40}|[\da-f]{64})$/))
      .min(1)
      .max(IDS_PER_STOP),
    until: z.int().nonnegative(),
  }),
]);

/** The record that `conun_stop` asks for. Users stop their own jobs, and the administrator anybody's. @throws Refusal */
export async function stopRecordOf(access: Access, client: Client, user: User, params: unknown): Promise<AccessRecord> {
  const [order] = stopParams.safeParse(params).data ?? [];
  if (order === undefined) throw new Refusal(CODES.params, `a stop has until, and 1 to ${IDS_PER_STOP} ids`);
  const isOwn = (account = ""): boolean => access.ledger.state.accounts.get(account.toLowerCase()) === user;
  // The market may have been upgraded since the client connected.
  const current: Client = { ...client, deployment: { ...client.deployment, ...access.deployment } };
  for (const id of user.isAdministrator ? [] : order.ids) {
    if (isOwn(id.slice(0, ACCOUNT_LENGTH))) continue;
    const posting = id.length === ACCOUNT_LENGTH ? undefined : await findPosting(current, id as JobId);
    if (!isOwn(posting?.spec.requester)) throw denied("Only its user and the administrator can stop this job.");
  }
  const latest = Math.floor(access.now() / 1000) + 2 * STOPPED_SECONDS;
  return { kind: "stop", ids: order.ids, until: Math.min(order.until, latest) };
}
