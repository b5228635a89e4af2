import { isDeepStrictEqual } from "node:util";
import { overlay, type Settings } from "@conun/cli-kit/internal";
import { decodeText } from "@conun/sdk/internal";
import { parse, stringify } from "smol-toml";
import { readIfThere, writeWhole } from "../store/whole-file.ts";
import { parseConfig } from "./load.ts";

const STRING = String.raw`"(?:[^"\\\n]|\\.)*"|'[^'\n]*'`;
const COMMENT = String.raw`#[^\r\n]*`;
/** A string, a flat array, which may span lines and hold comments, or a bare value. */
const VALUE = String.raw`${STRING}|\[(?:${STRING}|${COMMENT}(?=[\r\n])|[^\]"'#])*\]|[\w.+-]+`;

/**
 * The text of a configuration with other values. All other values and all comments stay. A text whose layout allows
 * no change in place is written anew, with its comments at the top.
 *
 * @throws WorkerError `CONFIG_INVALID` if a value does not fit.
 */
export function withSettings(text: string, settings: Settings): string {
  parseConfig(overlay(parse(text), settings));
  const given = Object.entries(settings).filter(([, value]) => value !== undefined);
  return given.reduce((edited, [key, value]) => withSetting(edited, key, value), text);
}

/** Changes values in a configuration file, which is created if it is missing. A running worker needs a restart. */
export async function changeConfig(path: string, settings: Settings): Promise<void> {
  const text = decodeText((await readIfThere(path)) ?? new Uint8Array(), path);
  await writeWhole(path, Buffer.from(withSettings(text, settings)));
}

function withSetting(text: string, dotted: string, value: unknown): string {
  const wanted = overlay(parse(text), { [dotted]: value });
  const edited = [text, ...candidates(text, dotted, value)].find((candidate) => says(candidate, wanted));
  return edited ?? [...commentsOf(text), stringify(wanted)].join("\n");
}

/** Texts that may have the setting. Only the parser can tell which of them does. */
function candidates(text: string, dotted: string, value: unknown): string[] {
  const [key = "", section] = dotted.split(".").reverse();
  const line = stringify({ [key]: value }).trim();
  const newline = text.includes("\r\n") ? "\r\n" : "\n";
  const replacing = (pattern: string, by: (found: string) => string): string[] =>
    [...text.matchAll(new RegExp(pattern, "gm"))].map(
      ({ 0: found, index }) => text.slice(0, index) + by(found) + text.slice(index + found.length),
    );
  const replaced = replacing(String.raw`\b${key}[ \t]*=[ \t]*(?:${VALUE})`, (old) => {
    const comments = commentsOf(old).map((comment) => ` ${comment}${newline}`);
    return line.replace("[", () => `[${comments.join("")}`);
  });
  if (section === undefined) return [...replaced, line + newline + text];
  const inserted = replacing(String.raw`^[ \t]*\[[ \t]*${section}[ \t]*\].*`, (header) => header + newline + line);
  return [...replaced, ...inserted, [text, `[${section}]`, line, ""].join(newline)];
}

const commentsOf = (text: string): string[] =>
  (text.match(new RegExp(`${STRING}|${COMMENT}`, "g")) ?? []).filter((token) => token.startsWith("#"));

function says(text: string, values: unknown): boolean {
  try {
    return isDeepStrictEqual(structuredClone(parse(text)), values);
  } catch {
    return false;
  }
}
