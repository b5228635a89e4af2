import { readFile, writeFile } from "node:fs/promises";
import { join, relative } from "node:path";
import * as abis from "@conun/contracts/internal";
import { parse, stringify } from "yaml";

/** A parameter of an event, as an ABI has it. */
export interface Input {
  readonly name: string;
  readonly type: string;
  readonly indexed?: boolean;
  readonly components?: readonly Input[];
}

/** Contracts whose events the subgraph knows, by the names that it has for them. */
export const ABIS = {
  ConunToken: abis.conunTokenAbi,
  ConunTimelock: abis.conunTimelockAbi,
  WorkerRegistry: abis.workerRegistryAbi,
  JobMarket: abis.jobMarketAbi,
  DisputeGame: abis.disputeGameAbi,
  WorkerPools: abis.workerPoolsAbi,
  TokenSale: abis.tokenSaleAbi,
  FeeSplitter: abis.feeSplitterAbi,
  RewardDistributor: abis.rewardDistributorAbi,
  ResearchFund: abis.researchFundAbi,
  Treasury: abis.treasuryAbi,
  ConunGovernor: abis.conunGovernorAbi,
  Veto: abis.vetoAbi,
  VestingVault: abis.vestingVaultAbi,
} as const;
export type ContractName = keyof typeof ABIS;

interface Entry {
  readonly type: string;
  readonly name?: string;
  readonly inputs?: readonly Input[];
}

const isStruct = ({ type }: Input): boolean => type.startsWith("tuple");
const isFixed = ({ type, components = [] }: Input): boolean =>
  type === "tuple" ? components.every(isFixed) : !/\[\]|^bytes$|^string$|^tuple/.test(type);

/**
 * Parameters without structs, which `gnd test` cannot write: those of fixed length are taken apart, which changes nothing of
 * the log but its first topic, others are left out. `test/assembly` puts them together again.
 */
export function flat(inputs: readonly Input[], prefix = ""): Input[] {
  return inputs.flatMap((input) => {
    if (!isStruct(input)) return [{ ...input, name: prefix + input.name }];
    return isFixed(input) ? flat(input.components ?? [], `${prefix}${input.name}_`) : [];
  });
}

/** Inputs of a contract's event. */
export function inputsOf(contract: ContractName, event: string): readonly Input[] {
  const found = (ABIS[contract] as readonly Entry[]).find(({ type, name }) => type === "event" && name === event);
  if (found === undefined) throw new Error(`${contract} has no event ${event}`);
  return found.inputs ?? [];
}

const typeOf = (input: Input): string =>
  isStruct(input) ? `(${(input.components ?? []).map(typeOf).join(",")})${input.type.slice(5)}` : input.type;
const signature = (name: string, inputs: readonly Input[]): string =>
  `${name}(${inputs.map((input) => `${input.indexed ? "indexed " : ""}${typeOf(input)}`).join(",")})`;

interface Source {
  readonly source: { readonly address: string };
  readonly mapping: {
    file: string;
    readonly eventHandlers?: { event: string; handler: string }[];
    readonly abis: [{ readonly name: ContractName; file: string }];
  };
}

/**
 * Writes the subgraph's manifest into another folder, with events that hold no structs, and ABIs to go with it.
 *
 * @param root Folder of the subgraph.
 * @param addresses The data sources to keep: graph-node compiles the mapping of each one again for every case.
 * @returns Path of the manifest.
 */
export async function writeFlatManifest(root: string, folder: string, addresses: ReadonlySet<string>): Promise<string> {
  const moved = (file: string): string => relative(folder, join(root, file));
  const text = await readFile(join(root, "subgraph.yaml"), "utf8");
  const manifest = parse(text) as { schema: { file: string }; dataSources: Source[]; templates: Source[] };
  manifest.dataSources = manifest.dataSources.filter(({ source }) => addresses.has(source.address));
  manifest.schema.file = moved(manifest.schema.file);
  for (const { mapping } of [...manifest.dataSources, ...manifest.templates]) {
    const [source] = mapping.abis;
    const { name } = source;
    source.file = moved(source.file);
    const changed = new Map<string, readonly Input[]>();
    for (const handler of mapping.eventHandlers ?? []) {
      const event = handler.event.slice(0, handler.event.indexOf("("));
      const inputs = inputsOf(name, event);
      if (!inputs.some(isStruct)) continue;
      changed.set(event, flat(inputs));
      handler.event = signature(event, flat(inputs));
      handler.handler = handler.handler.replace(/^handle/, "handleFlat");
    }
    mapping.file = moved(changed.size === 0 ? mapping.file : mapping.file.replace("src/", "test/assembly/"));
    if (changed.size === 0) continue;
    const abi = (ABIS[name] as readonly Entry[]).map((entry) =>
      entry.type === "event" ? { ...entry, inputs: changed.get(entry.name ?? "") ?? entry.inputs } : entry,
    );
    await writeFile(join(folder, `${name}.json`), JSON.stringify(abi));
    source.file = `./${name}.json`;
  }
  const path = join(folder, "subgraph.yaml");
  await writeFile(path, stringify(manifest));
  return path;
}
