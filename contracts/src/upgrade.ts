// An upgrade is one operation of the timelock. It enables a new market's resolver and records that this market succeeds
// the current one, so anybody can ask the timelock whether a claimed upgrade was decided.
import { AbiCoder, Interface, keccak256, ZeroHash } from "ethers";
import { type Address, type Deployment, marketContractsOf } from "./deployment.ts";

/** New fee contracts, and the settings that they take over from the old ones. */
export interface UpgradeFees {
  readonly splitter: Address;
  readonly research: Address;
  readonly rewards: Address;
  readonly researchShare: number;
  readonly council: Address;
  readonly councilUntil: number;
}

/** A market that is to succeed another one. */
export interface Upgrade {
  /** The market that it succeeds. */
  readonly from: Address;
  readonly annex: Address;
  readonly market: Address;
  readonly machine: Address;
  readonly disputeGame: Address;
  /** Absent if the deployment has no fee contracts. */
  readonly fees?: UpgradeFees;
  /** Hashes of the transactions that created the contracts. */
  readonly creations: readonly string[];
}

/** A call that the timelock makes. */
export interface TimelockCall {
  readonly target: Address;
  readonly data: string;
}

/** The identity precompile. A call to it has no effect, but the timelock logs its data. */
const RECORD_TARGET: Address = "0x0000000000000000000000000000000000000004";

const FEES =
  "address splitter,address research,address rewards,uint32 researchShare,address council,uint40 councilUntil";
const CONTRACTS = "address from,address annex,address market,address machine,address disputeGame";
const codec = (): Interface =>
  new Interface([
    `function upgradeMarket((${CONTRACTS},(${FEES})[] fees,bytes32[] creations))`,
    "function addResolver(address)",
    "function setResearchShare(uint32)",
    "function setCouncil(address,uint40)",
  ]);

/** The upgrade as the timelock records it and validators publish it. */
export const encodeUpgrade = ({ fees, ...rest }: Upgrade): string =>
  codec().encodeFunctionData("upgradeMarket", [{ ...rest, fees: fees === undefined ? [] : [fees] }]);

/** Undefined if the data is not exactly what {@link encodeUpgrade} returns for some upgrade. */
export function decodeUpgrade(data: unknown): Upgrade | undefined {
  try {
    const [record] = codec().decodeFunctionData("upgradeMarket", data as string);
    const { fees: list, creations, ...contracts } = record.toObject();
    const given = list.length === 0 ? undefined : list[0].toObject();
    const fees = given && {
      ...given,
      researchShare: Number(given.researchShare),
      councilUntil: Number(given.councilUntil),
    };
    const upgrade = { ...contracts, ...(fees && { fees }), creations: [...creations] };
    return encodeUpgrade(upgrade) === data ? upgrade : undefined;
  } catch {
    return undefined;
  }
}

/** The calls of the timelock's operation, in order. */
export function upgradeCalls(upgrade: Upgrade): TimelockCall[] {
  const { market, disputeGame, fees } = upgrade;
  const call = (target: Address, name: string, ...args: unknown[]): TimelockCall => ({
    target,
    data: codec().encodeFunctionData(name, args),
  });
  const settings = fees && [
    call(fees.splitter, "setResearchShare", fees.researchShare),
    call(fees.research, "setCouncil", fees.council, fees.councilUntil),
  ];
  const record = { target: RECORD_TARGET, data: encodeUpgrade(upgrade) };
  return [call(market, "addResolver", disputeGame), ...(settings ?? []), record];
}

/** The arguments of `executeBatch` for these calls, and the id of the operation. */
export function batchOf(calls: readonly TimelockCall[]): { readonly id: `0x${string}`; readonly args: unknown[] } {
  const args = [
    calls.map(({ target }) => target),
    calls.map(() => 0),
    calls.map(({ data }) => data),
    ZeroHash,
    ZeroHash,
  ];
  const types = ["address[]", "uint256[]", "bytes[]", "bytes32", "bytes32"];
  return { id: keccak256(AbiCoder.defaultAbiCoder().encode(types, args)) as `0x${string}`, args };
}

/** The id of the upgrade's operation in the timelock. */
export const upgradeId = (upgrade: Upgrade): `0x${string}` => batchOf(upgradeCalls(upgrade)).id;

/** Whether the upgrade starts from the deployment's current market. */
export const succeeds = (upgrade: Upgrade, { market }: Pick<Deployment, "market">): boolean =>
  upgrade.from.toLowerCase() === market.toLowerCase();

/** The deployment after these upgrades. An upgrade that does not start from the market reached so far is skipped. */
export function withUpgrades<D extends Deployment>(deployment: D, upgrades: readonly Upgrade[]): D {
  let current = deployment;
  for (const upgrade of upgrades) {
    if (!succeeds(upgrade, current)) continue;
    const previous = [...(current.previous ?? []), marketContractsOf(current)];
    current = { ...current, ...marketContractsOf({ ...upgrade, ...upgrade.fees }), previous };
  }
  return current;
}
