import { buildModule, type IgnitionModuleBuilder } from "@nomicfoundation/ignition-core";
import { VAULT_NAMES, type VaultName } from "../deployment.ts";

/** Months of locks and calendars, in seconds. */
const MONTH_SECONDS = 30 * 86_400;

/** One locked allocation of CON. Times count from the listing, in months of 30 days. */
export interface Allocation {
  readonly con: bigint;
  /** Months until its calendar begins. */
  readonly after: number;
  readonly months: number;
  /** Equal parts in which it comes; it flows evenly if zero. */
  readonly steps: number;
}

/** CON of the sale, and of the foundation: what neither a vault nor the sale holds. */
export const SALE_CON = 1_750_000_000n;
export const FOUNDATION_CON = 1_500_000_000n;

/** The locked allocations. With sale and foundation they are the whole supply. */
export const ALLOCATIONS = {
  operation: { con: 250_000_000n, after: 0, months: 12, steps: 0 },
  team: { con: 250_000_000n, after: 6, months: 12, steps: 0 },
  development: { con: 650_000_000n, after: 0, months: 48, steps: 0 },
  reserve: { con: 500_000_000n, after: 0, months: 48, steps: 0 },
  // A quarter at the end of the months 6, 9, 12 and 15.
  advisors: { con: 100_000_000n, after: 3, months: 12, steps: 4 },
} as const satisfies Record<VaultName, Allocation>;

/** How a vault is built: the contract takes seconds. */
const scheduleOf = ({
  after,
  months,
  steps,
}: Allocation): readonly [offset: number, duration: number, steps: number] => [
  after * MONTH_SECONDS,
  months * MONTH_SECONDS,
  steps,
];

/** A contract of the market's deployment, which the parameters name: for all modules at once under `$global`. */
const joined = (m: IgnitionModuleBuilder, name: string, role: string) => m.contractAt(name, m.getParameter(role));

/** A sale alone: where one failed, another may follow. The CON for sale is sent by whoever holds it. */
export const saleModule = buildModule("ConunSale", (m) => ({
  sale: m.contract("TokenSale", [
    ...["token", "treasury", "research", "timelock"].map((role) => m.getParameter(role)),
    ...["signer", "plan", "regions", "assets"].map((name) => m.getParameter(name)),
  ]),
}));

/**
 * Sale, locked allocations and votes, for Hardhat Ignition, beside a deployment of the market. Nothing has a default: a
 * sale is what its deployer answers for. The vaults' and the sale's CON is sent by whoever holds it.
 */
export const economyModule = buildModule("ConunEconomy", (m) => {
  const { sale } = m.useModule(saleModule);
  const token = joined(m, "ConunToken", "token");
  const timelock = joined(m, "ConunTimelock", "timelock");
  const vault = (name: VaultName) =>
    m.contract("VestingVault", [token, sale, m.getParameter(name), ...scheduleOf(ALLOCATIONS[name])], { id: name });
  // Programs know it by the id and the type of `ConunVotes`, whose functions it has.
  const withBuyers = "SaleVotes" as string as "ConunVotes";
  const votes = m.contract(withBuyers, [joined(m, "WorkerRegistry", "registry"), sale], { id: "ConunVotes" });
  const rules = [m.getParameter("rules"), m.getParameter("leastRules")];
  const governor = m.contract("ConunGovernor", [votes, timelock, ...rules]);
  const veto = m.contract("Veto", [timelock, m.getParameter("council"), m.getParameter("vetoUntil")]);
  const vaults = Object.fromEntries(VAULT_NAMES.map((name) => [name, vault(name)])) as Record<
    VaultName,
    ReturnType<typeof vault>
  >;
  return { sale, votes, governor, veto, ...vaults };
});
