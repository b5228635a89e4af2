import { type Address, conunTimelockAbi, type Deployment, jobMarketAbi, workerRegistryAbi } from "@conun/contracts";
import type { Decision } from "@conun/contracts/deploy";
import { overturnDecision, resolverDecision } from "@conun/contracts/internal/deploy";
import { isCallException, type Provider } from "ethers";
import { reader } from "./differences.ts";

/** Numbers of `IMarketTypes.ResolverStatus`. */
export const STATUS = { unknown: 0, added: 1, disabled: 2 } as const;
/** What the timelock keeps of a decision that was carried out, in place of a time. */
const DONE = 1n;

/** What is to be done next about a decision of the timelock. */
export type NextStep =
  | { readonly step: "none"; readonly why: string }
  | { readonly step: "wait"; readonly readyAt: number }
  | { readonly step: "schedule" | "execute"; readonly data: `0x${string}` };

/**
 * How far a decision about a resolver is, by the chain.
 * @throws Error where the market would refuse it.
 */
export async function nextStep(
  provider: Provider,
  { market, registry, timelock }: Deployment,
  what: "add" | "disable" | "dismiss",
  resolver: Address,
): Promise<NextStep> {
  const status = Number(await reader(provider, market, jobMarketAbi)("resolverStatus", resolver));
  if (status === STATUS.disabled) return { step: "none", why: "it is disabled" };
  const closedAt = await closedAtOf(provider, market, resolver);
  if (what === "dismiss") {
    if (closedAt === 0) throw new Error(`${resolver} has to be disabled first`);
    const from = closedAt + Number(await reader(provider, market, jobMarketAbi)("RESOLVER_NOTICE"));
    const now = (await provider.getBlock("latest"))?.timestamp ?? 0;
    if (now < from) throw new Error(`${resolver} may judge what was begun until ${timeOf(from)}`);
  } else if (closedAt !== 0) {
    return { step: "none", why: "it is disabled, and judges what was begun" };
  } else if (what === "add") {
    if (status === STATUS.added) return { step: "none", why: "it is added" };
    const entrusted = await reader(provider, registry, workerRegistryAbi)("entrustedTo", resolver);
    if (entrusted !== market) throw new Error(`${resolver} is no resolver that was deployed for the market ${market}`);
  } else if (status !== STATUS.added) {
    throw new Error(`${resolver} was never added, so there is nothing to disable`);
  }
  return nextStepOf(provider, timelock, resolverDecision(what, market, resolver));
}

/** Since when a resolver gets no new work; zero where it does, and on a market that disables it at once. */
async function closedAtOf(provider: Provider, market: Address, resolver: Address): Promise<number> {
  try {
    return Number(await reader(provider, market, jobMarketAbi)("resolverClosedAt", resolver));
  } catch (error) {
    if (isCallException(error)) return 0;
    throw error;
  }
}

/**
 * How far the decision is that slashes of a resolver were wrong.
 * @throws Error where the market would refuse it, or one of them is not that resolver's.
 */
export async function nextOverturnStep(
  provider: Provider,
  { market, registry, timelock }: Deployment,
  resolver: Address,
  quarantineIds: readonly bigint[],
): Promise<NextStep> {
  const next = await nextStepOf(provider, timelock, overturnDecision(market, quarantineIds));
  if (next.step === "execute" && (await closedAtOf(provider, market, resolver)) === 0) {
    throw new Error(`${resolver} has to be disabled first`);
  }
  const read = reader(provider, registry, workerRegistryAbi);
  for (const id of next.step === "schedule" ? quarantineIds : []) {
    const [allotmentId] = (await read("quarantined", id)) as [bigint, bigint];
    if ((await read("allotmentScope", allotmentId)) !== resolver) {
      throw new Error(`no slash of ${resolver} rests in quarantine under the number ${id}`);
    }
  }
  return next;
}

/** How far a decision of the timelock is, by the chain. */
export async function nextStepOf(provider: Provider, timelock: Address, decision: Decision): Promise<NextStep> {
  const governor = reader(provider, timelock, conunTimelockAbi);
  const readyAt = (await governor("getTimestamp", decision.id)) as bigint;
  if (readyAt === 0n) {
    const delay = (await governor("getMinDelay")) as bigint;
    return { step: "schedule", data: decision.schedule(delay) };
  }
  if (readyAt === DONE) return { step: "none", why: "the timelock has carried it out" };
  const now = (await provider.getBlock("latest"))?.timestamp ?? 0;
  if (Number(readyAt) > now) return { step: "wait", readyAt: Number(readyAt) };
  return { step: "execute", data: decision.execute };
}

/** One line on whether jobs can name a resolver. */
export async function resolverStanding(
  provider: Provider,
  deployment: Deployment,
  resolver: Address,
  status: number,
): Promise<string> {
  if (status === STATUS.disabled) return `resolver ${resolver}: disabled`;
  if ((await closedAtOf(provider, deployment.market, resolver)) !== 0) {
    return `resolver ${resolver}: disabled for new work, judges what was begun`;
  }
  if (status === STATUS.added) return `resolver ${resolver}: added, jobs can name it`;
  const next = await nextStep(provider, deployment, "add", resolver);
  const how = `pnpm contracts:resolver add ${resolver}`;
  if (next.step === "wait") return `resolver ${resolver}: proposed, can be added from ${timeOf(next.readyAt)}`;
  if (next.step === "execute") return `resolver ${resolver}: proposed and ready; add it with ${how}`;
  return `resolver ${resolver}: not proposed yet; propose it with ${how}`;
}

/** A time on chain for people. */
export const timeOf = (seconds: number): string => new Date(seconds * 1000).toISOString();
