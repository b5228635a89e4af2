import { encodingOf } from "@conun/sdk/internal";
import { cliError } from "../../../errors.ts";

/** Makes text of a file's bytes, piece by piece; without a piece it gives what is left. */
export type Decode = (piece?: Buffer) => string;

const MARK = /^(efbbbf|fffe|feff)/;

// Node's own decoder lacks the 8,822 syllables that cp949 has more than EUC-KR, and makes other letters of them.
const iconv = async () => (await import("iconv-lite")).default;

/** Throws CliError USAGE if there is no such encoding. */
export async function requireEncoding(name: string): Promise<void> {
  if ((await iconv()).encodingExists(name) && !/^(base64|hex)$/i.test(name)) return;
  throw cliError("USAGE", `--encoding: "${name}" is not a known encoding.`, {
    hint: "Korean Windows saves cp949, Western Windows cp1252, Japanese shift_jis, Chinese gbk or big5; or utf-16.",
  });
}

/**
 * How to decode a file that begins so; undefined for UTF-8. A byte order mark knows better than whoever names an encoding.
 * What is no text in a named one becomes U+FFFD.
 */
export async function decoderFor(start: Buffer, named: string | undefined): Promise<Decode | undefined> {
  if (named !== undefined && !MARK.test(start.toString("hex", 0, 3))) {
    const decoder = (await iconv()).getDecoder(named);
    return (piece) => (piece === undefined ? (decoder.end() ?? "") : decoder.write(piece));
  }
  const encoding = encodingOf(start);
  if (encoding === "utf-8") return undefined;
  const decoder = new TextDecoder(encoding);
  return (piece) => (piece === undefined ? "" : decoder.decode(piece, { stream: true }));
}

/** What to do about a line that is not UTF-8. */
export async function encodingAdvice(line: Buffer): Promise<string> {
  const text = (await iconv()).decode(line, "cp949");
  if (/[가-힣]{2}/.test(text) && !text.includes("\uFFFD")) {
    return "It looks like Korean text saved by Excel or Windows: give --encoding cp949.";
  }
  return "Give its encoding, such as --encoding cp1252, cp949 or utf-16, or save it as UTF-8. For binary data, use one file per task (--inputs).";
}
