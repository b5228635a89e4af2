// Node's own decoder lacks the 8,822 syllables that cp949 has more than EUC-KR, and makes other letters of them.

import { normalizeEncoding, TextDecoder } from "@exodus/bytes/encoding.js";
import { cliError } from "../../../errors.ts";

/** Windows' code pages that the Encoding Standard knows only under other names. */
const CODE_PAGES: ReadonlyMap<string, string> = new Map([
  ["cp874", "windows-874"],
  ["cp932", "shift_jis"],
  ["cp936", "gbk"],
  ["cp949", "euc-kr"],
  ["cp950", "big5"],
]);

/** The standard name of an encoding. Throws CliError USAGE if there is none. */
export function requireEncoding(name: string): string {
  const standard = normalizeEncoding(CODE_PAGES.get(name.toLowerCase()) ?? name);
  if (standard !== null && standard !== "replacement") return standard;
  throw cliError("USAGE", `--encoding: "${name}" is not a known encoding.`, {
    hint: "Korean Windows saves cp949, Western Windows cp1252, Japanese shift_jis, Chinese gbk or big5; or utf-16le.",
  });
}

/** Throws CliError USAGE for a name of UTF-16 that leaves the byte order open, since the wrong order gives other letters. */
export function fatalDecoder(name: string): InstanceType<typeof TextDecoder> {
  const encoding = requireEncoding(name);
  if (encoding.startsWith("utf-16") && encoding !== name.toLowerCase()) {
    throw cliError("USAGE", `--encoding ${name} does not give the byte order, and the file has no byte order mark.`, {
      hint: "Give --encoding utf-16le, as Windows writes it, or utf-16be.",
    });
  }
  return new TextDecoder(encoding, { fatal: true });
}
