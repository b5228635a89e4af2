import { conText, stakeAmount, timeText } from "@conun/cli-kit/internal";
import { earlierDeployments } from "@conun/contracts/internal";
import {
  type AllotmentId,
  address,
  approve,
  authorise,
  type Client,
  con,
  failure,
  fromUnits,
  getAccount,
  getAllotment,
  getAllotmentOf,
  getAllowance,
  getDefender,
  type Hex,
  NOBODY,
  revoke,
  setAllotment,
  setDefender,
  setMarketCap,
  toUnits,
  unbond,
  withdrawUnbonded,
} from "@conun/sdk";
import { employ, raiseCap } from "@conun/sdk/internal/pools";
import { deposit } from "../cli/stake.ts";
import { workerError } from "../errors.ts";
import { type CommandContext, reading } from "./context.ts";
import { requireStaysOn, type StaysOnOption } from "./home-pc.ts";
import { operatorAddress, requireOwner, unlockOperator } from "./operator.ts";
import { asOwner, type OwnerOptions } from "./owner.ts";
import { divide, type Scope, type ScopedStake, scopedStakeText, scopeNamed, scopesOf } from "./stake-allocation.ts";
import { recommendedAmount, tellRisk } from "./stake-amount.ts";
import { capNote, checkAuthorisation, checkBalance, unitsOf } from "./stake-checks.ts";
import { type GasOption, planGas } from "./stake-gas.ts";
import { readStake, stakeText } from "./stake-shown.ts";

export interface AuthoriseOptions extends OwnerOptions, GasOption {
  readonly operator: string;
  readonly amount: string;
  readonly deadline: number;
  /** The operator's consent to work on jobs by votes, and on those whose results are judged. One at least. */
  readonly signature?: string;
  readonly proofSignature?: string;
  /** CON of the amount that are for votes. */
  readonly votes?: string;
}

export interface ScopeOptions extends OwnerOptions {
  readonly for?: string;
}

/** What an owner has staked, and what its operators hold of it. */
export function stakeShow(context: CommandContext, options: { readonly owner?: string }): Promise<void> {
  const { loaded, out, signal } = context;
  return reading(context, async (client) => {
    const owner =
      options.owner === undefined
        ? await requireOwner(client, await operatorAddress(loaded), signal)
        : address(options.owner, "--owner");
    const shown = await readStake(client, owner, signal);
    out.result(shown, stakeText(shown));
  });
}

export function stakeAdd(context: CommandContext, given: string, options: OwnerOptions): Promise<void> {
  return asOwner(context, options, async ({ client, owner, signal, agree }) => {
    const wei = fromUnits(unitsOf(given));
    await checkBalance(client, owner, wei, signal);
    await tellRisk(context, client, { units: toUnits(wei), lead: "Can be lost once it is allocated" });
    await agree(`Stake ${conText(wei)}?`);
    await deposit(client, wei, signal);
  });
}

/** Sets how much of the owner's stake may be allocated in this market, or to a resolver. */
export function stakeCap(context: CommandContext, given: string, options: ScopeOptions): Promise<void> {
  return asOwner(context, options, async ({ client, owner, signal, agree }) => {
    const capUnits = toUnits(con(given));
    const { name, address: market } = scopeNamed(client.deployment, options.for ?? "votes");
    await agree(`Let up to ${stakeAmount(capUnits)} be allocated for ${name}?`);
    await setMarketCap(client, { capUnits, market, signal });
    const note = await capNote(client, { owner, market }, signal);
    if (note !== undefined) context.out.note(note);
  });
}

/** Authorises an operator with the signature that its `init` printed. */
export function stakeAuthorise(context: CommandContext, options: AuthoriseOptions): Promise<void> {
  return asOwner(context, options, async (acting) => {
    const { client, owner, signal, agree } = acting;
    const operator = address(options.operator, "--operator");
    const units = unitsOf(options.amount);
    const { deadline, signature: votes, proofSignature: proofs } = options;
    const consents: Readonly<Record<string, string | undefined>> = { votes, proofs };
    const scopes = scopesOf(client.deployment).filter(({ name }) => consents[name] !== undefined);
    if (scopes.length === 0) throw failure("ARGUMENT_INVALID", "--signature or --proof-signature is needed.");
    const parts = divide(units, scopes, options.votes).filter((part) => part.units > 0n);
    await checkAuthorisation(client, { owner, operator, parts }, signal);
    const gas = await planGas(context, acting, { ...options, operator });
    const question = `Let ${operator} work with ${stakeAmount(units)} (${scopedStakeText(parts)})?`;
    await tellRisk(context, client, { units });
    await agree(`${question}${gas.told}`);
    for (const { name, address: market, units: part } of parts) {
      await raiseCap(client, market, part, signal);
      const signature = consents[name] as Hex;
      await authorise(client, { operator, units: part, deadline, signature, market, signal });
    }
    await gas.give();
  });
}

export function stakeAllocate(
  context: CommandContext,
  operator: string,
  given: string,
  options: ScopeOptions,
): Promise<void> {
  return asOwner(context, options, async ({ client, signal, agree }) => {
    const units = toUnits(con(given));
    const scope = scopeNamed(client.deployment, options.for ?? "votes");
    const [allotmentId] = await allocationsOf(client, operator, [scope], scope.name);
    await agree(`Set the allocation of ${operator} for ${scope.name} to ${stakeAmount(units)}?`);
    await setAllotment(client, { allotmentId, units, signal });
  });
}

/** Ends an operator's authorisation, for one purpose or for all, also in markets that an upgrade has replaced. */
export function stakeRevoke(context: CommandContext, operator: string, options: ScopeOptions): Promise<void> {
  return asOwner(context, options, async ({ client, owner, signal, agree }) => {
    const { deployment } = client;
    const scopes = [deployment, ...earlierDeployments(deployment)].flatMap((one) =>
      options.for === undefined ? scopesOf(one) : [scopeNamed(one, options.for)],
    );
    const held = new Set(await allocationsOf(client, operator, scopes, options.for));
    await agree(`Revoke the authorisation of ${operator}? Work that it has started will be completed.`);
    const spender = address(operator, "operator");
    if (options.for === undefined && (await getAllowance(client, { owner, spender, signal })) > 0n) {
      await approve(client, { spender, amount: 0n, signal });
      context.out.note("Its payout allowance has ended too: it can no longer pay public nodes.");
    }
    for (const allotmentId of held) await revoke(client, { allotmentId, signal });
  });
}

/** Names a key that may defend the owner's results before the network's resolver. `none` also applies to earlier markets. */
export function stakeDefender(context: CommandContext, given: string, options: OwnerOptions): Promise<void> {
  return asOwner(context, options, async ({ client, owner, signal, agree }) => {
    const defender = given === "none" ? NOBODY : address(given, "address");
    await agree(
      defender === NOBODY
        ? "Let nobody but you and your operators defend your results?"
        : `Let ${defender} defend your results? It can lose a dispute over them, and so their bonds.`,
    );
    await setDefender(client, { defender, signal });
    if (defender !== NOBODY) return;
    for (const { disputeGame: resolver } of client.deployment.previous ?? []) {
      if (resolver !== undefined && (await getDefender(client, { owner, resolver, signal })) !== NOBODY)
        await setDefender(client, { defender, resolver, signal });
    }
  });
}

export function stakeUnbond(context: CommandContext, given: string, options: OwnerOptions): Promise<void> {
  return asOwner(context, options, async ({ client, signal, agree }) => {
    const units = unitsOf(given);
    await agree(`Unbond ${stakeAmount(units)}?`);
    const { unbondingId, readyAt } = await unbond(client, { units, signal });
    const next = `conun-worker stake withdraw ${unbondingId}`;
    context.out.note(`You can withdraw it from ${timeText(readyAt)}: ${next}`);
    return { unbondingId, readyAt };
  });
}

export function stakeWithdraw(context: CommandContext, id: number | string, options: OwnerOptions): Promise<void> {
  return asOwner(context, options, async ({ client, owner, signal }) => {
    await withdrawUnbonded(client, { owner, unbondingId: BigInt(id), signal });
  });
}

interface SetupOptions extends OwnerOptions, StaysOnOption, Pick<AuthoriseOptions, "votes" | "gas"> {
  /** Whether the stake is drawn from an invitation, and so is not the money of the machine's owner. */
  readonly isAllowance?: boolean;
}

/** Stake, cap and authorisation in one go, where owner's wallet and operator's key are on one machine. @param given Undefined: as `simulate` recommends. */
export async function stakeSetup(
  context: CommandContext,
  given: string | undefined,
  options: SetupOptions,
): Promise<void> {
  const amount = given === undefined ? await recommendedAmount(context) : { all: given };
  return asOwner(context, options, async (acting) => {
    const { client, owner, signal, agree } = acting;
    const units = unitsOf(amount.all);
    if (!options.isAllowance) await requireStaysOn(context, { owner, staysOn: options.staysOn });
    const signer = await unlockOperator(context.loaded, client.chainId, signal);
    const operator = (await signer.getAddress()) as Hex;
    const parts = divide(units, scopesOf(client.deployment), options.votes ?? amount.votes);
    const { free } = await getAccount(client, { owner, signal });
    const before = await Promise.all(parts.map((part) => heldBy(client, operator, part, signal)));
    const missing = units - before.reduce((sum, { held }) => sum + held, 0n) - free;
    if (missing > 0n) await checkBalance(client, owner, fromUnits(missing), signal);
    const gas = await planGas(context, acting, {
      ...options,
      operator,
      staked: missing > 0n ? fromUnits(missing) : 0n,
    });
    const first = missing > 0n ? `, staking ${stakeAmount(missing)} first` : "";
    await tellRisk(context, client, { units, limit: context.loaded.config.stake.riskLimit });
    await agree(
      `Let ${operator} work with ${stakeAmount(units)} of ${owner} (${scopedStakeText(parts)})${first}?${gas.told}`,
    );
    if (missing > 0n) await deposit(client, fromUnits(missing), signal);
    // What shrinks comes first: it frees stake for what grows.
    const order = before.toSorted((a, b) => Number(a.part.units - a.held - (b.part.units - b.held)));
    for (const { part, held, allotmentId } of order) {
      const { address: market, units: wanted } = part;
      if (allotmentId === 0) {
        if (wanted > 0n) await employ(client, signer, { market, units: wanted }, signal);
        continue;
      }
      await raiseCap(client, market, wanted - held, signal);
      await setAllotment(client, { allotmentId, units: wanted, signal });
    }
    await gas.give();
  });
}

async function heldBy(client: Client, operator: Hex, part: ScopedStake, signal: AbortSignal) {
  const allotmentId = await getAllotmentOf(client, { operator, market: part.address, signal });
  const held = allotmentId === 0 ? 0n : (await getAllotment(client, { allotmentId, signal })).units;
  return { part, allotmentId, held };
}

/** The allocations of an operator. Throws OPERATOR_UNKNOWN if there are none; `named` is what they were asked for. */
async function allocationsOf(
  client: Client,
  given: string,
  scopes: readonly Scope[],
  named?: string,
): Promise<[AllotmentId, ...AllotmentId[]]> {
  const operator = address(given, "operator");
  const ids = await Promise.all(scopes.map(({ address: market }) => getAllotmentOf(client, { operator, market })));
  const [first, ...others] = ids.filter((id) => id !== 0);
  if (first !== undefined) return [first, ...others];
  const what = named === undefined ? "" : ` for ${named}`;
  throw workerError("OPERATOR_UNKNOWN", `The operator ${operator} has no allocation${what} here.`);
}
