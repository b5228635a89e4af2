import { type ContractName, flat, type Input, inputsOf } from "./flat.ts";

/** What a parameter can be in a case: structs as objects. */
export type Value = string | number | bigint | boolean | readonly Value[] | { readonly [name: string]: Value };

/** An event in the form of `gnd test`. */
export interface Emitted {
  readonly address: string;
  readonly event: string;
  readonly params: Readonly<Record<string, unknown>>;
  readonly txHash?: string;
}

export interface Block {
  /** Unix seconds. */
  readonly timestamp: number;
  readonly events: readonly Emitted[];
}

/** One test: what happens on the chain, and what the subgraph is to answer then. */
export interface Case {
  readonly name: string;
  /** What the storage has. */
  readonly files?: readonly { readonly cid: string; readonly content: string }[];
  readonly blocks: readonly Block[];
  readonly assertions: readonly { readonly query: string; readonly expected: unknown }[];
}

/** The contracts' addresses in the manifest, and that of a game. */
export const ADDRESSES: Readonly<Record<ContractName, string>> = {
  ConunToken: `0x${"1".padStart(40, "0")}`,
  ConunTimelock: `0x${"2".padStart(40, "0")}`,
  WorkerRegistry: `0x${"3".padStart(40, "0")}`,
  JobMarket: `0x${"4".padStart(40, "0")}`,
  DisputeGame: `0x${"5".padStart(40, "0")}`,
  WorkerPools: `0x${"6".padStart(40, "0")}`,
  TokenSale: `0x${"10".padStart(40, "0")}`,
  FeeSplitter: `0x${"11".padStart(40, "0")}`,
  RewardDistributor: `0x${"12".padStart(40, "0")}`,
  ResearchFund: `0x${"13".padStart(40, "0")}`,
  Treasury: `0x${"14".padStart(40, "0")}`,
  ConunGovernor: `0x${"15".padStart(40, "0")}`,
  Veto: `0x${"16".padStart(40, "0")}`,
  VestingVault: `0x${"17".padStart(40, "0")}`,
};

/** An address or word that is easy to tell from others. */
export const address = (digit: string): string => `0x${digit.repeat(40)}`;
export const word = (digit: string): string => `0x${digit.repeat(64)}`;

/** An event of a contract; parameters that are left out are zero. */
export function emit(contract: ContractName, event: string, params: { readonly [name: string]: Value } = {}): Emitted {
  const inputs = flat(inputsOf(contract, event));
  const given = taken(params);
  const unknown = Object.keys(given).filter((name) => !inputs.some((input) => input.name === name));
  if (unknown.length > 0) throw new Error(`${event} has no ${unknown.join(", ")}`);
  return {
    address: ADDRESSES[contract],
    event: `${event}(${inputs.map(({ name, type, indexed }) => `${type}${indexed ? " indexed" : ""} ${name}`).join(", ")})`,
    params: Object.fromEntries(inputs.map((input) => [input.name, given[input.name] ?? zero(input)])),
  };
}

/** Events of one transaction: otherwise each has one of its own. @param hash Which one; no other block may have it. */
export const together = (hash: string, ...events: readonly Emitted[]): Emitted[] =>
  events.map((event) => ({ ...event, txHash: hash }));

/** Structs taken apart, as `flat` names their fields. */
function taken(params: { readonly [name: string]: Value }, prefix = ""): Record<string, unknown> {
  return Object.assign(
    {},
    ...Object.entries(params).map(([name, value]) => {
      if (typeof value === "object" && !Array.isArray(value)) {
        return taken(value as { readonly [name: string]: Value }, `${prefix}${name}_`);
      }
      return { [prefix + name]: typeof value === "bigint" ? String(value) : value };
    }),
  );
}

function zero({ type }: Input): unknown {
  if (type.endsWith("]")) return [];
  if (type === "bool") return false;
  if (type === "string") return "";
  if (type === "address") return address("0");
  const bytes = /^bytes(\d+)$/.exec(type)?.[1];
  return bytes === undefined ? (type === "bytes" ? "0x" : 0) : `0x${"00".repeat(Number(bytes))}`;
}
