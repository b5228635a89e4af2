// Names the differences between what is declared and what workers get.
import { existsSync } from "node:fs";
import { failure } from "../../errors/failure.ts";
import type { Following } from "../packages/progress.ts";
import { type Requirement, type Requirements, withoutSecrets } from "./declared.ts";
import { PROVIDED } from "./provided.ts";
import { withSources } from "./selection.ts";
import { satisfies } from "./versions.ts";

export function warn({ onNotice }: Following, text: string | undefined): void {
  if (text !== undefined) onNotice?.(`warning: ${withoutSecrets(text)}`);
}

export const describeIgnored = ({ ignored }: Requirements): string | undefined =>
  ignored.length === 0 ? undefined : `these parts of the requirements are ignored: ${ignored.join(", ")}`;

/** The requirements that ask for one of the engine's packages in another version, or from another source. */
export function describeFixedVersions(requirements: Requirements, path: string): string | undefined {
  const { listed, constraints = [], uv = {} } = requirements;
  const sources = withSources(requirements).map(({ name }) => name);
  const differences = [...PROVIDED].flatMap(([name, version]) => {
    // Several lines for one package have different markers.
    const groups = [listed, constraints]
      .map((all) => all.filter((one) => one.name === name).map(({ text }) => text.replace(/\s*;.*/, "")))
      .filter((lines) => lines.length > 0);
    if (groups.length === 0) return [];
    if (sources.includes(name)) return [`${name} ${version} instead of the one in tool.uv.sources`];
    const unmet = groups.find((lines) => !lines.some((line) => allows(line, version)));
    if (unmet) return [`${name} ${version} instead of ${unmet.join(" or ")}`];
    return uv["exclude-newer"] === undefined ? [] : [`${name} ${version} regardless of exclude-newer`];
  });
  if (differences.length === 0) return undefined;
  return `workers have other versions than ${path} lists, so results may differ: ${differences.join(", ")}. In a pool, --native (native=True) can install any version`;
}

function allows(line: string, version: string): boolean {
  const specifier = line.replace(/^[\w.-]+|\[.*?\]|[()\s]/g, "");
  return specifier === "" || satisfies(version, specifier);
}

/**
 * The requirements that were not installed because of their markers.
 *
 * @param target The workers' Python version and system.
 */
export function describeExcluded(
  imported: readonly Requirement[],
  installed: readonly string[],
  target: string,
): string | undefined {
  const excluded = imported.filter(({ name = "", text }) => text.includes(";") && !installed.includes(name));
  if (excluded.length === 0) return undefined;
  return `workers run ${target}, so these markers leave out packages that the script imports: ${excluded.map(({ text }) => text).join(", ")}`;
}

const FREEZE_HINT = "In a conda environment, `pip freeze` writes such lines. Use `pip list --format=freeze` instead.";

/** Whether it has a file URL that does not exist. One with a marker may be meant for another machine. */
export function hasMissingPath({ text }: Requirement): boolean {
  const url = /@\s*(file:\/\/\/[^\s;$]+)$/.exec(text)?.[1];
  return url !== undefined && !existsSync(new URL(url));
}

export function checkLocalPaths(
  listed: readonly Requirement[],
  code: "REQUIREMENTS_UNMET" | "IMAGE_BUILD_FAILED",
): void {
  const missing = listed.find(hasMissingPath);
  if (missing)
    throw failure(code, `The requirement "${missing.text}" names a path that does not exist.`, { hint: FREEZE_HINT });
}

/** The dependencies that were installed although their listed paths do not exist. */
export function describeMissingPaths(listed: readonly Requirement[], installed: readonly string[]): string | undefined {
  const lines = listed
    .filter((one) => installed.includes(one.name ?? "") && hasMissingPath(one))
    .map(({ text }) => text);
  if (lines.length === 0) return undefined;
  return `these come from the index, because their paths do not exist: ${lines.join(", ")}. ${FREEZE_HINT}`;
}
