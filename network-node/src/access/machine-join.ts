import { isDeepStrictEqual } from "node:util";
import { decodeWorkerProfile, joinStatement, MACHINE_NAME } from "@conun/sdk/internal/pools";
import { z } from "zod";
import { CODES, Refusal } from "../gateway/calls.ts";
import type { Access } from "./access.ts";
import { denied } from "./denied.ts";
import type { Machine, User } from "./ledger.ts";
import { freeName, whyNoPlace } from "./machine-places.ts";
import { type AccessRecord, profileSchema } from "./records.ts";
import { signerOf } from "./signer.ts";

/** Records that are sent for one request: another validator may give away the same name at the same time. */
const ATTEMPTS = 4;

const joinParams = z.tuple([
  z.object({
    name: z.string().regex(MACHINE_NAME),
    isNameChosen: z.boolean(),
    hash: z.string().regex(/^[\da-f]{64}$/),
    ownerSignature: z.string(),
    operatorSignature: z.string(),
  }),
]);

/** Answers `conun_join`, once the ledger has the machine. Its accounts are those that have signed. @throws Refusal */
export async function joinMachine(
  access: Access,
  { user, params }: { readonly user: User; readonly params: unknown },
  send: (record: AccessRecord) => Promise<void>,
): Promise<{ readonly name: string }> {
  const [request] = joinParams.safeParse(params).data ?? [];
  if (request === undefined) throw new Refusal(CODES.params, "a machine has a name, a hash and two signatures");
  const { hash } = request;
  const statement = joinStatement(access.deployment.chainId, { user: user.name, hash });
  const owner = signerOf(statement, request.ownerSignature);
  const operator = signerOf(statement, request.operatorSignature);
  const { state } = access.ledger;
  for (let attempt = 0; attempt <= ATTEMPTS; attempt++) {
    const known = state.machines.get(owner);
    const name = request.isNameChosen ? request.name : freeName(known?.name ?? request.name, owner, state);
    const obstacle = whyNoPlace({ name, user, owner, operator, hash }, state);
    if (obstacle !== undefined) throw denied(obstacle);
    const isPlaced = known?.user === user && known.removedUnder === undefined;
    if (isPlaced && known.name === name && known.operator === operator && known.hash === hash) return { name };
    if (attempt < ATTEMPTS) await send({ kind: "machine", name: user.name, machine: name, owner, operator, hash });
    await access.sync();
  }
  throw new Error("the machine was not recorded");
}

/** For `conun_profile`. @returns Undefined if the machine has this profile already. @throws Refusal */
export function profileRecordOf({ owner, profile: known }: Machine, params: unknown): AccessRecord | undefined {
  const [profile = "0x"] = z.tuple([profileSchema]).safeParse(params).data ?? [];
  const decoded = decodeWorkerProfile(profile);
  if (decoded === undefined) throw new Refusal(CODES.params, "the profile is invalid");
  return isDeepStrictEqual(decoded, known) ? undefined : { kind: "profile", owner, profile };
}
