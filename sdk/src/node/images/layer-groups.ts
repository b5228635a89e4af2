// Divides installed packages among layers, so that a change of one package leaves most layers as they are.

import { totalSize } from "../../sizes.ts";
import { digestOf } from "../packages/download.ts";
import type { LayerEntries } from "../packages/entries.ts";
import { sizeOf } from "./layers.ts";

/** For conda's packages and for PyPI's, each. Every layer slows a container's start and its search for files. */
export const MAX_PACKAGE_LAYERS = 40;
/** Unpacked. A package of this size gets its own layer, and smaller ones share layers of up to twice this size. */
const LARGE_BYTES = 16 * 2 ** 20;

export interface PackageFiles {
  /** Empty for the files that no package lists. */
  readonly name: string;
  readonly entries: LayerEntries;
  readonly size: number;
}

/** @param owners The names of packages, by their files. Bytecode belongs to its source's package. */
export function byPackage(entries: LayerEntries, owners: ReadonlyMap<string, string>): PackageFiles[] {
  const packages = new Map<string, { name: string; entries: LayerEntries; size: number }>();
  for (const [path, entry] of entries) {
    const name = owners.get(path) ?? owners.get(path.replace(/__pycache__\/([^/]+)\.[^./]+\.pyc$/, "$1.py")) ?? "";
    const files = packages.get(name) ?? { name, entries: new Map(), size: 0 };
    files.entries.set(path, entry);
    files.size += sizeOf(entry);
    packages.set(name, files);
  }
  return [...packages.values()];
}

/** The packages of each layer. The largest come first, because a worker unpacks all layers above a changed one again. */
export function groupPackages(packages: readonly PackageFiles[], maxLayers: number): PackageFiles[][] {
  const sorted = packages.toSorted((a, b) => b.size - a.size || (a.name < b.name ? -1 : 1));
  for (let threshold = LARGE_BYTES; ; threshold *= 2) {
    const large = sorted.filter(({ size }) => size >= threshold);
    const groups = [...large.map((one) => [one]), ...splitByName(sorted.slice(large.length), 2 * threshold)];
    if (groups.length <= Math.max(1, maxLayers)) return groups;
  }
}

/** Halves by the hashes of the names, so that a new package moves none outside its own group. */
function splitByName(packages: PackageFiles[], maxBytes: number, depth = 0): PackageFiles[][] {
  if (packages.length === 0) return [];
  if (totalSize(packages) <= maxBytes) return [packages];
  const isLow = ({ name }: PackageFiles): boolean => digestOf(`${depth} ${name}`) < "8";
  const halves = [packages.filter(isLow), packages.filter((one) => !isLow(one))];
  return halves.flatMap((half) => splitByName(half, maxBytes, depth + 1));
}

export const entriesOfGroup = (group: readonly PackageFiles[]): LayerEntries =>
  new Map(group.flatMap(({ entries }) => [...entries]));
