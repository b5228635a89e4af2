import type { Report, Row } from "./report.ts";

/** The parts of a benchmark that are named; all if none is. Throws where there is none of a name. */
export function chosen(names: readonly string[], all: readonly string[]): readonly string[] {
  const unknown = names.find((name) => !all.includes(name));
  if (unknown !== undefined) throw new Error(`no part "${unknown}"; there are ${all.join(", ")}`);
  return all.filter((name) => names.length === 0 || names.includes(name));
}

/** Runs the {@link chosen} parts one after another, each with these arguments. */
export async function runParts<Given extends unknown[]>(
  names: readonly string[],
  parts: Iterable<readonly [string, (...given: NoInfer<Given>) => Promise<readonly Row[]>]>,
  ...given: Given
): Promise<Report> {
  const all = new Map(parts);
  const wanted = chosen(names, [...all.keys()]);
  const rows: Row[] = [];
  for (const [name, part] of all) if (wanted.includes(name)) rows.push(...(await part(...given)));
  return { rows };
}
