import { failure } from "../errors/failure.ts";
import { type Address, address } from "../protocol/primitives.ts";

/** A pool's number (also as decimal text), `NUMBER@MANAGER` to require its manager's address, or the name of a pool that the signer manages or of a closed network's own. */
export type PoolReference = number | string;

const MAX_POOL = 2 ** 32 - 1;

/** Whether the text is a valid pool name. It starts with a letter, so it is never a number or an address. */
export const isPoolName = (text: string): boolean => /^[a-z][a-z0-9-]{0,31}$/.test(text);

/** Returns the name, or throws `ARGUMENT_INVALID`. */
export function poolName(text: string): string {
  if (typeof text === "string" && isPoolName(text)) return text;
  const rule = "use 1 to 32 lowercase letters, digits and hyphens, starting with a letter";
  throw failure("ARGUMENT_INVALID", `${JSON.stringify(text)} is not a pool name: ${rule}.`);
}

/** Takes `NUMBER@MANAGER` apart; other references have no manager. Throws `ARGUMENT_INVALID` for a malformed address. */
export function splitManager(reference: PoolReference): { pool: PoolReference; manager?: Address } {
  const [, pool, manager = ""] = /^(\d+)@(.*)$/.exec(String(reference)) ?? [];
  return pool === undefined ? { pool: reference } : { pool, manager: address(manager, "pool's manager") };
}

/** The number in a reference, or else its name. Throws `ARGUMENT_INVALID` if it is neither. */
export function parsePoolReference(pool: PoolReference): number | string {
  if (typeof pool !== "number" && !/^\d+$/.test(pool)) return poolName(pool);
  const id = Number(pool);
  if (Number.isInteger(id) && id >= 1 && id <= MAX_POOL) return id;
  throw failure("ARGUMENT_INVALID", `pool: ${pool} is not a whole number from 1 to ${MAX_POOL}.`);
}
