import { conText } from "@conun/cli-kit/internal";
import { SUPPLY } from "@conun/contracts/internal/deploy";
import type { Address } from "@conun/sdk";
import { sum } from "@conun/sdk/internal";
import { networkError } from "../errors.ts";
import { MOST_HOLDERS, type TakeoverFile } from "./file.ts";
import type { Claim } from "./inside/claim.ts";
import { kindOf, recognise } from "./inside/code.ts";
import { marketClaims } from "./inside/market.ts";
import { registryClaims } from "./inside/registry.ts";
import { saleClaims, vaultClaims } from "./inside/sale.ts";
import { balanceSlot } from "./layout.ts";
import { type ProvenState, unproved } from "./proof/state.ts";

/** A claim, and the account on whose balance it stands. */
export type HeldClaim = Claim & { readonly holder: Address };

/** What a file says of a token. */
export type Stated = Pick<TakeoverFile, "chainId" | "token" | "decimals" | "layout" | "balances" | "inside">;

const CLAIMS = { sale: saleClaims, vault: vaultClaims, registry: registryClaims, market: marketClaims } as const;

/** Wei of CON for an amount of a token. */
const weiOf = (amount: bigint, decimals: number): bigint => amount * 10n ** BigInt(18 - decimals);

/** Throws `TOKEN_UNFIT` unless a network can have this supply. */
export function requireFit(supply: bigint, decimals: number): void {
  if (decimals > 18) throw networkError("TOKEN_UNFIT", `The token has ${decimals} decimals, and CON has 18.`);
  const wei = weiOf(supply, decimals);
  if (wei > 0n && wei <= SUPPLY) return;
  throw networkError("TOKEN_UNFIT", `The token would be ${conText(wei)}, of ${conText(SUPPLY)} that there can be.`);
}

/** Whose the whole supply is, in wei of CON. Throws `TAKEOVER_INVALID`, `TOKEN_UNFIT`. */
export async function claimsOf(stated: Stated, state: ProvenState, time: number): Promise<HeldClaim[]> {
  const { chainId, token } = stated;
  const balances = await provenBalances(stated, state);
  const claims: HeldClaim[][] = [];
  for (const inside of stated.inside) {
    const holder = inside.contract;
    const balance = balances.get(holder);
    if (balance === undefined) throw unproved(`${holder} holds nothing, or is named twice.`);
    balances.delete(holder);
    const holding = { ...inside, state, chainId, token, time: BigInt(time), balance };
    const known = await CLAIMS[await recognise(state, holder, token)](holding);
    const rest = { what: "not attributed", amount: balance - sum(known.map(({ amount }) => amount)) };
    const all = [...known, rest].filter(({ amount }) => amount !== 0n);
    if (all.some(({ amount }) => amount < 0n)) throw unproved(`${holder} owes more than it holds.`);
    claims.push(all.map((claim) => ({ ...claim, holder })));
  }
  claims.push([...balances].map(([holder, amount]) => ({ holder, owner: holder, what: "balance", amount })));
  return claims.flat();
}

async function provenBalances(stated: Stated, state: ProvenState): Promise<Map<Address, bigint>> {
  const { token, decimals, layout } = stated;
  const isLikeCon = decimals === 18 && layout.compiler === "solidity" && layout.balances === 0n && layout.supply === 2n;
  if (kindOf(await state.code(token)) === "token" && !isLikeCon)
    throw unproved("CON's layout and decimals are others.");
  const supply = await state.word(token, layout.supply);
  requireFit(supply, decimals);
  const listed = Object.entries(stated.balances) as [Address, bigint][];
  if (listed.length > MOST_HOLDERS) {
    throw networkError("TOKEN_UNFIT", `The token has ${listed.length} holders, of ${MOST_HOLDERS} that it may have.`);
  }
  const slots = listed.map(([holder]) => balanceSlot(layout, holder));
  const stored = await state.words(token, slots);
  const wrong = listed.find(([, amount], index) => amount === 0n || amount !== stored[index]);
  if (wrong !== undefined) throw unproved(`The balance of ${wrong[0]} is not the one that is proved.`);
  const found = sum(stored);
  if (found !== supply) {
    const [have, should] = [found, supply].map((amount) => conText(weiOf(amount, decimals)));
    throw unproved(`The balances add up to ${have}, and the supply is ${should}: a holder is left out.`);
  }
  return new Map(listed.map(([holder, amount]) => [holder, weiOf(amount, decimals)]));
}
