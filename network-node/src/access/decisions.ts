import type { IncomingMessage, ServerResponse } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import type { Client } from "@conun/sdk";
import { MAX_MACHINES } from "@conun/sdk/internal";
import { DECISION_REFUSALS, type Decision, type DecisionAnswer, type DecisionRefusal } from "@conun/sdk/internal/pools";
import pLimit from "p-limit";
import { z } from "zod";
import type { MemberFolder } from "../folder/folder.ts";
import { accountOf } from "../folder/keys.ts";
import { urlOf } from "../folder/settings.ts";
import { readBody, refuseWith, sendJson } from "../gateway/http.ts";
import type { Usage } from "../gateway/usage.ts";
import { browserFingerprint } from "../tls/identity.ts";
import type { Access, Standing } from "./access.ts";
import { isPersonsName, newInvitation, revocationOf, usualStake } from "./invitations.ts";
import { isActiveMachine } from "./ledger.ts";
import { type AccessRecord, sendRecord, USER_NAME } from "./records.ts";

const MAX_BODY_BYTES = 4_096;
/** How long a record may take to reach the ledger, and how often the ledger is read meanwhile. */
const RECORDING = { ms: 60_000, everyMs: 100 } as const;
const STATUS: Partial<Record<DecisionRefusal, number>> = {
  "not-administrator": 403,
  "other-site": 403,
  "own-invitation": 403,
  unavailable: 503,
};

const name = z.string().normalize();
// Strict, so that a term which this route does not offer is refused instead of being left out.
const decisionSchema: z.ZodType<Decision> = z.discriminatedUnion("action", [
  z.strictObject({
    action: z.literal("invite"),
    name,
    machines: z.int().min(1).max(MAX_MACHINES).optional(),
    replace: z.boolean().optional(),
  }),
  z.strictObject({ action: z.literal("revoke"), name }),
  z.strictObject({ action: z.literal("drain"), name, undo: z.boolean().optional() }),
]);

function decisionIn(body: Buffer | undefined): Decision | undefined {
  try {
    return decisionSchema.parse(JSON.parse(String(body)));
  } catch {
    return undefined;
  }
}

interface Asking {
  readonly caller: Standing;
  /** Whether a browser asks for a page that no validator serves. */
  readonly isFromOtherSite: boolean;
  readonly usage: Usage;
}

/**
 * Records the administrator's decisions from the web app with this validator's key. They never touch an administrator's
 * own invitation, so whoever has the server can always end a leaked one.
 */
export class Decisions {
  readonly #access: Access;
  readonly #folder: MemberFolder;
  readonly #client: () => Promise<Client>;
  /** One at a time, so that each is judged by a ledger that has the one before. */
  readonly #inTurn = pLimit(1);

  /** @param client Signs with the validator's account. */
  constructor(access: Access, folder: MemberFolder, client: () => Promise<Client>) {
    this.#access = access;
    this.#folder = folder;
    this.#client = client;
  }

  /** Answers `POST /access/decisions`. */
  async answer(request: IncomingMessage, response: ServerResponse, asking: Asking): Promise<void> {
    const answer = await this.#judge(request, asking);
    const { refusal } = answer;
    response.setHeader("cache-control", "no-store");
    if (refusal === undefined) sendJson(response, 200, JSON.stringify(answer));
    else refuseWith(response, STATUS[refusal] ?? 400, { refusal, message: DECISION_REFUSALS[refusal] });
  }

  async #judge(request: IncomingMessage, { caller, isFromOtherSite, usage }: Asking): Promise<DecisionAnswer> {
    const isAdministrator = caller.user?.isAdministrator === true && caller.machine === undefined;
    if (!isAdministrator || !this.#access.isClosed) return { refusal: "not-administrator" };
    if (isFromOtherSite) return { refusal: "other-site" };
    const hash = caller.user?.hash;
    const decision = decisionIn(await readBody(request, MAX_BODY_BYTES, usage));
    if (decision === undefined) return { refusal: "malformed" };
    return this.#inTurn(async (): Promise<DecisionAnswer> => {
      const { validators } = this.#access.ledger.state;
      const canRecord = (await this.#access.sync()) && validators.has(accountOf(this.#folder.keys).toLowerCase());
      if (!canRecord) return { refusal: "unavailable" };
      // The invitation may have been replaced while this request waited.
      if (caller.user?.hash !== hash) return { refusal: "not-administrator" };
      return decision.action === "drain" ? this.#drain(decision) : this.#changeUser(decision);
    });
  }

  async #drain({ name, undo }: Decision & { action: "drain" }): Promise<DecisionAnswer> {
    const { ledger, now } = this.#access;
    const machine = ledger.state.machines.values().find((one) => one.name === name && isActiveMachine(one, now()));
    if (machine === undefined) return { refusal: "unknown-name" };
    await this.#record({ kind: "drain", owner: machine.owner, isDraining: undo !== true });
    return {};
  }

  async #changeUser(decision: Decision & { action: "invite" | "revoke" }): Promise<DecisionAnswer> {
    const { name } = decision;
    const { users, pool } = this.#access.ledger.state;
    if (!USER_NAME.test(name)) return { refusal: "bad-name" };
    const user = users.get(name);
    if (user?.isAdministrator) return { refusal: "own-invitation" };
    const known = user && this.#access.report([user]).users[0];
    if (decision.action === "revoke") {
      if (known === undefined) return { refusal: "unknown-name" };
      await this.#record(revocationOf(name));
      return {};
    }
    const { machines, replace } = decision;
    if (known?.state === "active" && !replace) return { refusal: "already-invited" };
    // A request without `machines` is for a person, so it must not get an invitation that cannot post jobs.
    if (machines === undefined ? known?.machines !== undefined : isPersonsName(known)) return { refusal: "other-kind" };
    if (machines !== undefined && pool === undefined) return { refusal: "unavailable" };
    const named = machines === undefined ? {} : { machines, stake: usualStake(known) };
    const { secret, record } = newInvitation({ name, known, named, hasPool: pool !== undefined });
    const fingerprint = machines === undefined ? await browserFingerprint(this.#folder) : undefined;
    await this.#record(record);
    return { invitation: `${urlOf(this.#folder.settings)}/invite/${secret}`, fingerprint };
  }

  /** Resolves once this validator applies the record. */
  async #record(record: AccessRecord): Promise<void> {
    const signal = AbortSignal.timeout(RECORDING.ms);
    const { blockNumber } = await sendRecord(await this.#client(), record, { signal });
    while (!(await this.#access.sync()) || this.#access.ledger.state.next <= blockNumber) {
      await sleep(RECORDING.everyMs, undefined, { signal });
    }
  }
}
