/** Sends claims of lists for receivers who have no coins. It is given the whole proof, so it fetches nothing that a stranger names. */
import { payListsAbi } from "@conun/contracts";
import { type Address, type Client, describeError, type Hex, sameAddress } from "@conun/sdk";
import { PayContract, payAddresses, payError } from "@conun/sdk/pay";
import { type Context, Hono } from "hono";
import { bodyLimit } from "hono/body-limit";
import { cors } from "hono/cors";
import type { ContentfulStatusCode } from "hono/utils/http-status";
import { z } from "zod";
import { gasLimitOf, isRevert, TooMuchGas } from "../gas-limit.ts";
import { callerOf } from "../http/admission.ts";
import { POINTS } from "../http/limits.ts";
import { Allowance } from "../seller/allowance.ts";

export interface ListRelayOptions {
  /** Its account pays the gas. */
  readonly client: Client;
  /** Rows in these tokens are sent, from an amount on. Any other token could burn all the gas that it is given. */
  readonly tokens: readonly { readonly address: Address; readonly least: bigint }[];
  /** Of one payer's lists a fifth of them; 500. */
  readonly claimsPerDay?: number | undefined;
  /** Hears why a claim that was right could not be sent. */
  readonly onError?: ((error: unknown) => void) | undefined;
}

/** Gas of one claim at most: enough where new storage costs five times the usual. */
const MOST_GAS = 600_000n;
/** Requests that ask the chain at the same time. */
const MOST_OPEN = 64;
/** A proof of 32 levels has less. */
const MOST_BYTES = 8192;

const word = z.string().regex(/^0x[0-9a-f]{64}$/);
const address = z
  .string()
  .regex(/^0x[0-9a-fA-F]{40}$/)
  .toLowerCase();
const amount = z
  .string()
  .regex(/^\d{1,39}$/)
  .transform(BigInt)
  .pipe(z.bigint().lt(2n ** 128n));
const bits = (count: number) =>
  z
    .int()
    .nonnegative()
    .lt(2 ** count);
const claimSchema = z.object({
  terms: z.object({
    payer: address,
    key: word,
    token: address,
    root: word,
    total: amount,
    depth: bits(8),
    until: bits(40),
  }),
  row: z.object({ index: bits(32), to: address, amount, message: word }),
  siblings: z.array(z.object({ hash: word, sum: amount })).max(32),
});
type Claim = z.infer<typeof claimSchema>;

/** A transaction; none where the row had been paid. Or why not. */
type Answer = { readonly transaction: Hex | null } | readonly [status: ContentfulStatusCode, message: string];

function refuse(c: Context, status: ContentfulStatusCode, text: string): Response {
  const { code, message, hint } = describeError(payError("LIST_RELAY_REFUSED", text));
  return c.json({ error: { code, message, hint } }, status);
}

/** `POST /lists/claims`. The money goes to the row's receiver whoever asks, so nobody signs and nobody is known. */
export function listRelay({ client, tokens, claimsPerDay = 500, onError }: ListRelayOptions): Hono {
  const lists = new PayContract(client, payAddresses(client).lists, payListsAbi);
  const allowance = new Allowance(claimsPerDay);
  const open = new Map<string, Promise<Answer>>();

  async function send({ terms, row, siblings }: Claim): Promise<Answer> {
    const spent = [429, "It has sent all the claims that it pays for today."] as const;
    if (!allowance.allows(terms.payer)) return spent;
    const [id] = await lists.read("listId", [terms]);
    if ((await lists.read("isClaimed", [id, row.index]))[0]) return { transaction: null };
    const args = [terms, row, siblings];
    const call = { to: lists.address, data: lists.encode("claim", args), kind: "claim" };
    const gasLimit = await gasLimitOf(client, call, MOST_GAS).catch((error: unknown): Answer => {
      if (error instanceof TooMuchGas) return [422, error.message];
      if (isRevert(error)) return [422, "The chain refuses this claim."];
      throw error;
    });
    if (typeof gasLimit !== "bigint") return gasLimit;
    // Others have come while the chain was asked. One that fails counts too: it may have been mined.
    if (!allowance.allows(terms.payer)) return spent;
    allowance.use(terms.payer);
    return { transaction: (await lists.write("claim", args, { gasLimit })).hash };
  }

  function answer(claim: Claim): Promise<Answer> | Answer {
    const token = tokens.find((one) => sameAddress(one.address, claim.terms.token));
    if (token === undefined) return [403, "It sends no claims in this token."];
    if (claim.row.amount < token.least)
      return [403, `It sends no claims of less than ${token.least} of the token's units.`];
    // A claim has one spelling, so those who ask for it at once share a transaction.
    const key = lists.encode("claim", [claim.terms, claim.row, claim.siblings]);
    if (!open.has(key) && open.size >= MOST_OPEN) return [503, "It is busy: come back in a minute."];
    const sending =
      open.get(key) ??
      send(claim)
        .catch((error: unknown): Answer => {
          onError?.(error);
          return [503, "It cannot send now."];
        })
        .finally(() => open.delete(key));
    open.set(key, sending);
    return sending;
  }

  const limit = bodyLimit({ maxSize: MOST_BYTES, onError: (c) => refuse(c, 413, "This is too long for a claim.") });
  return new Hono().use("/lists/*", cors()).post("/lists/claims", limit, async (c) => {
    callerOf(c).charge(POINTS.verification);
    const { data: claim } = claimSchema.safeParse(await c.req.json().catch(() => undefined));
    const given = claim === undefined ? ([400, "This is not a list claim."] as const) : await answer(claim);
    return "transaction" in given ? c.json(given) : refuse(c, given[0], given[1]);
  });
}
