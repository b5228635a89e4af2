import { readFile } from "node:fs/promises";
import { isDeepStrictEqual } from "node:util";
import { overlay, type Settings } from "@conun/cli-kit";
import { decodeText } from "@conun/sdk/internal";
import { parse, stringify } from "smol-toml";
import { writeWhole } from "../store/whole-file.ts";
import { parseConfig } from "./load.ts";

/**
 * The text of a configuration with other values. What people wrote beside them stays, where keys stand one to a line
 * below their sections.
 *
 * @throws WorkerError `CONFIG_INVALID` if a value does not fit.
 */
export function withSettings(text: string, settings: Settings): string {
  const wanted = overlay(parse(text), settings);
  parseConfig(wanted);
  const given = Object.entries(settings).filter(([, value]) => value !== undefined);
  const edited = given.reduce((lines, [key, value]) => withLine(lines, key, value), text.split("\n")).join("\n");
  return says(edited, wanted) ? edited : stringify(wanted);
}

/** Changes values in a configuration file. A worker that runs has to start anew for them. */
export async function changeConfig(path: string, settings: Settings): Promise<void> {
  await writeWhole(path, Buffer.from(withSettings(decodeText(await readFile(path)), settings)));
}

function withLine(lines: readonly string[], dotted: string, value: unknown): string[] {
  const [key = "", section] = dotted.split(".").reverse();
  const line = stringify({ [key]: value }).trim();
  const head = section === undefined ? -1 : lines.findIndex((one) => one.trim() === `[${section}]`);
  if (section !== undefined && head < 0) return [...lines, `[${section}]`, line, ""];
  const next = lines.findIndex((one, at) => at > head && one.startsWith("["));
  const at = lines.findIndex((one, i) => i > head && (next < 0 || i < next) && one.split("=")[0]?.trim() === key);
  return at < 0 ? lines.toSpliced(head + 1, 0, line) : lines.with(at, line + (lines[at]?.match(/\s+#[^"']*$/) ?? ""));
}

function says(text: string, values: unknown): boolean {
  try {
    return isDeepStrictEqual(structuredClone(parse(text)), values);
  } catch {
    return false;
  }
}
