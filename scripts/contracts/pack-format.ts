// The format of the pack: the compiled contracts that are committed to the repository.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { brotliDecompressSync } from "node:zlib";

export const PACKED = "contracts/compiled.json.br";

/** Where the value of an immutable stands in a contract's code. */
export type Places = readonly { readonly start: number; readonly length: number }[];

export interface Artifact {
  readonly contractName: string;
  readonly sourceName: string;
  readonly abi: readonly unknown[];
  readonly bytecode: string;
  readonly deployedBytecode: string;
  readonly linkReferences: unknown;
  readonly deployedLinkReferences: unknown;
  readonly immutableReferences: Readonly<Record<string, Places>>;
}

export interface Compilation {
  /** Digest of the compiler's version and settings. */
  readonly compiler: string;
  /** Digest of each source by its name, in the order of the source ids. */
  readonly sources: Readonly<Record<string, string>>;
  /** Source maps of creation and runtime code by `source:contract`, for stack traces. */
  readonly sourceMaps: Readonly<Record<string, readonly [string, string]>>;
}

export interface Packed {
  /** Digest of what they were compiled from. */
  readonly sources: string;
  readonly artifacts: readonly Artifact[];
  readonly compilations?: readonly Compilation[];
}

/** The content of the pack, whether or not it matches the sources. */
export function unpack(root: string): Packed | undefined {
  try {
    return JSON.parse(brotliDecompressSync(readFileSync(join(root, PACKED))).toString()) as Packed;
  } catch {
    return undefined; // missing or damaged: the sources tell the same
  }
}
