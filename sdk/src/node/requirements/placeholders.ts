import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

/** A distribution that workers already have. */
export interface Provided {
  readonly name: string;
  readonly version: string;
  /** The lines of its metadata that define its extras. */
  readonly extras?: readonly string[];
}

/**
 * Writes an empty wheel for each distribution.
 *
 * @returns The constraints that make an installer take those wheels.
 */
export async function writePlaceholders(folder: string, provided: Iterable<Provided>): Promise<string[]> {
  const { strToU8, zipSync } = await import("fflate");
  const written = [...provided].map(async ({ name, version, extras = [] }) => {
    const stem = `${name.replaceAll("-", "_")}-${version}`;
    const path = join(folder, `${stem}-py3-none-any.whl`);
    const METADATA = strToU8(`Metadata-Version: 2.1\nName: ${name}\nVersion: ${version}\n${extras.join("\n")}\n`);
    const WHEEL = strToU8("Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n");
    await writeFile(
      path,
      zipSync({ [`${stem}.dist-info`]: { METADATA, WHEEL, RECORD: new Uint8Array() } }, { level: 0 }),
    );
    return `${name} @ ${pathToFileURL(path)}`;
  });
  return Promise.all(written);
}
