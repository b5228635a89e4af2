import { readFileSync } from "node:fs";
import hre from "hardhat";

/** A variable, or a member of a struct, as the compiler's `storageLayout` has it. */
interface Variable {
  readonly label: string;
  readonly offset: number;
  readonly slot: string;
  readonly type: string;
}

interface Type {
  readonly label: string;
  readonly numberOfBytes: string;
  readonly members?: readonly Variable[];
}

interface StorageLayout {
  readonly storage: readonly Variable[];
  readonly types: Readonly<Record<string, Type>> | null;
}

interface BuildOutput {
  readonly output: { readonly contracts: Record<string, Record<string, { readonly storageLayout: StorageLayout }>> };
}

/** Where a contract keeps what: its variables and the members of every struct among them, a line each. */
export interface Layout {
  readonly variables: readonly string[];
  readonly structs: Readonly<Record<string, readonly string[]>>;
}

async function storageLayoutOf(contract: string): Promise<StorageLayout> {
  const { buildInfoId, inputSourceName } = await hre.artifacts.readArtifact(contract);
  const path = buildInfoId && (await hre.artifacts.getBuildInfoOutputPath(buildInfoId));
  if (!path || !inputSourceName) throw new Error(`${contract} has no build output: run hardhat build`);
  const { output } = JSON.parse(readFileSync(path, "utf8")) as BuildOutput;
  const layout = output.contracts[inputSourceName]?.[contract]?.storageLayout;
  if (layout === undefined) throw new Error(`the compiler gave no storage layout for ${contract}`);
  return layout;
}

/** The layout of a compiled contract. */
export async function layoutOf(contract: string): Promise<Layout> {
  const { storage, types } = await storageLayoutOf(contract);
  const line = ({ label, offset, slot, type }: Variable): string => {
    const { label: name, numberOfBytes } = types?.[type] ?? { label: type, numberOfBytes: "?" };
    return `slot ${slot}, byte ${offset}: ${label}, ${numberOfBytes} bytes of ${name}`;
  };
  const structs = Object.values(types ?? {}).flatMap(({ label, members }) =>
    members === undefined ? [] : [[label, members.map(line)] as const],
  );
  return {
    variables: storage.map(line),
    structs: Object.fromEntries(structs.sort(([a], [b]) => (a < b ? -1 : 1))),
  };
}
