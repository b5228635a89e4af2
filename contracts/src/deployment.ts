import published from "../deployments.json" with { type: "json" };

/** An address in EIP-55 form. */
export type Address = `0x${string}`;

/** Contracts of one deployment, by role. */
export interface ConunAddresses {
  readonly token: Address;
  readonly timelock: Address;
  readonly seed: Address;
  readonly registry: Address;
  /** The part of the market's code that runs on the market's storage; nobody calls it here. */
  readonly annex: Address;
  readonly market: Address;
  /** Judges single steps of programs; what was deployed before it was made has none. */
  readonly machine?: Address;
  /** Judges results by this machine: what provable jobs name as their resolver; older deployments have none. */
  readonly disputeGame?: Address;
  /** The foundation's money; there is none where somebody else receives all protocol fees, as of the next three. */
  readonly treasury?: Address;
  /** Receives protocol fees and shares them. */
  readonly splitter?: Address;
  /** Grants and donations for research projects. */
  readonly research?: Address;
  /** Pays owners back a part of the fees of proven work, and for stake. */
  readonly rewards?: Address;
  /** Sells CON; there is none where nobody answers for a sale, as of the next ones. */
  readonly sale?: Address;
  /** Counts votes of held and of staked CON. */
  readonly votes?: Address;
  readonly governor?: Address;
  /** The council's right to cancel what was decided, which ends. */
  readonly veto?: Address;
  /** Who makes the blocks; only a network of one's own has it, as the next one. */
  readonly members?: Address;
  /** Gives the coin that pays for gas for CON, and CON for it, one for one. */
  readonly exchange?: Address;
  /** Gave out the CON of a network that took over another chain's token, and keeps what of it is locked. */
  readonly takeover?: Address;
  /** Holds what stands behind the promises of payment hubs; named on public chains alone, as the next one. */
  readonly payLines?: Address;
  /** Pays tables of addresses and amounts. */
  readonly payLists?: Address;
}

/** The locked allocations of CON, by what they are for. */
export const VAULT_NAMES = ["operation", "team", "development", "reserve", "advisors"] as const;
export type VaultName = (typeof VAULT_NAMES)[number];

/** What a sale that has failed names as the second of the listing, until another follows it. */
export const NOT_LISTED = 2 ** 40 - 1;

/** Where CONUN is on one chain. */
export interface Deployment extends ConunAddresses {
  readonly chainId: number;
  /** The first block that can hold an event of these contracts. */
  readonly block: number;
  /** The account that deployed; it holds the roles that the deployment's parameters leave out. */
  readonly deployer: Address;
  /** Who holds the locked allocations; none where there is no sale. */
  readonly vaults?: Readonly<Record<VaultName, Address>>;
  /** The markets that upgrades have replaced, oldest first. They keep their jobs and balances. */
  readonly previous?: readonly MarketContracts[];
}

const MARKET_KEYS = ["annex", "market", "machine", "disputeGame", "splitter", "research", "rewards"] as const;

/** A market and the contracts that are bound to it. An upgrade replaces them together. */
export type MarketContracts = Pick<ConunAddresses, (typeof MARKET_KEYS)[number]>;

export const marketContractsOf = (from: MarketContracts): MarketContracts =>
  Object.fromEntries(
    MARKET_KEYS.flatMap((key) => (from[key] === undefined ? [] : [[key, from[key]]])),
  ) as MarketContracts;

/** The deployment as it was before each of its upgrades, oldest first. */
export function earlierDeployments<D extends Pick<Deployment, "previous">>(deployment: D): D[] {
  const { previous = [], ...rest } = deployment;
  const shared = Object.entries(rest).filter(([key]) => !(MARKET_KEYS as readonly string[]).includes(key));
  return previous.map(
    (contracts, index) =>
      ({
        ...Object.fromEntries(shared),
        ...contracts,
        ...(index > 0 && { previous: previous.slice(0, index) }),
      }) as unknown as D,
  );
}

/** The contracts of a deployment, in the order in which they are deployed. */
export const CONTRACT_KEYS = [
  "token",
  "seed",
  "timelock",
  "registry",
  "annex",
  "market",
  "machine",
  "disputeGame",
  "treasury",
  "splitter",
  "research",
  "rewards",
] as const satisfies (keyof ConunAddresses)[];

/** What a sale brings along: `deployEconomy` and `pnpm contracts:economy` deploy it, beside the market. */
export const ECONOMY_KEYS = ["sale", "votes", "governor", "veto"] as const satisfies (keyof ConunAddresses)[];

/** What a network of one's own brings along. */
const NETWORK_KEYS = ["members", "exchange", "takeover"] as const satisfies (keyof ConunAddresses)[];

const PAY_KEYS = ["payLines", "payLists"] as const satisfies (keyof ConunAddresses)[];

/** Those that a deployment may be without. */
const OPTIONAL_KEYS = [
  ...CONTRACT_KEYS.slice(CONTRACT_KEYS.indexOf("machine")),
  ...ECONOMY_KEYS,
  ...NETWORK_KEYS,
  ...PAY_KEYS,
];

/** A deployment file that cannot be used. */
export class DeploymentInvalidError extends Error {
  override readonly name = "DeploymentInvalidError";
  readonly code = "DEPLOYMENT_INVALID";
  readonly hint = "Use the deployment file that the deployment wrote; see docs/operate/deployment.md.";
}

const isAddress = (value: unknown): value is Address => typeof value === "string" && /^0x[0-9a-fA-F]{40}$/.test(value);
const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;

/**
 * Reads a deployment from what a deployment file holds (parsed JSON).
 * @throws DeploymentInvalidError naming the field that is missing or malformed.
 */
export function parseDeployment(value: unknown): Deployment {
  if (typeof value !== "object" || value === null) throw new DeploymentInvalidError("A deployment is a JSON object.");
  const fields = value as Record<string, unknown>;
  const address = (key: string, from = fields): Address => {
    const found = from[key];
    if (!isAddress(found)) throw new DeploymentInvalidError(`"${key}" is not an address: ${JSON.stringify(found)}`);
    return found;
  };
  const count = (key: string): number => {
    const found = fields[key];
    if (!isCount(found)) throw new DeploymentInvalidError(`"${key}" is not a number: ${JSON.stringify(found)}`);
    return found;
  };
  return {
    chainId: count("chainId"),
    block: count("block"),
    deployer: address("deployer"),
    token: address("token"),
    seed: address("seed"),
    timelock: address("timelock"),
    registry: address("registry"),
    annex: address("annex"),
    market: address("market"),
    ...Object.fromEntries(OPTIONAL_KEYS.filter((key) => fields[key] !== undefined).map((key) => [key, address(key)])),
    ...(fields.vaults === undefined ? {} : { vaults: vaultsOf(fields.vaults, address) }),
    ...(fields.previous === undefined ? {} : { previous: previousOf(fields.previous, address) }),
  };
}

function previousOf(
  value: unknown,
  address: (key: string, from: Record<string, unknown>) => Address,
): MarketContracts[] {
  if (!Array.isArray(value)) throw new DeploymentInvalidError('"previous" is not a list.');
  return value.map((entry) => {
    const fields = Object(entry) as Record<string, unknown>;
    const keys = MARKET_KEYS.filter((key) => key === "annex" || key === "market" || fields[key] !== undefined);
    return Object.fromEntries(keys.map((key) => [key, address(key, fields)])) as MarketContracts;
  });
}

function vaultsOf(
  value: unknown,
  address: (key: string, from: Record<string, unknown>) => Address,
): Readonly<Record<VaultName, Address>> {
  const vaults = Object(value) as Record<string, unknown>;
  return Object.fromEntries(VAULT_NAMES.map((name) => [name, address(name, vaults)])) as Record<VaultName, Address>;
}

/** Deployments on public networks by chain id: the one place where their addresses are written down. */
export const deployments: ReadonlyMap<number, Deployment> = new Map(
  Object.values(published).map((entry) => {
    const deployment = parseDeployment(entry);
    return [deployment.chainId, deployment];
  }),
);

/** The deployment on a public network; undefined where there is none (a local chain hands over a deployment file). */
export const deploymentOf = (chainId: number): Deployment | undefined => deployments.get(chainId);
