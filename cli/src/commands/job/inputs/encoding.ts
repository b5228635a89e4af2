// Node's own decoder lacks the 8,822 syllables that cp949 has more than EUC-KR, and makes other letters of them.

import { encodingOf } from "@conun/sdk/internal";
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
    hint: "Korean Windows saves cp949, Western Windows cp1252, Japanese shift_jis, Chinese gbk or big5; or utf-16.",
  });
}

/** A fatal decoder for a file that begins so. A byte order mark takes precedence over the named encoding. */
export const decoderFor = (start: Uint8Array, named = "utf-8"): InstanceType<typeof TextDecoder> =>
  new TextDecoder(encodingOf(start, requireEncoding(named)), { fatal: true });
