import { isAbsolute, relative } from "node:path";
import { plainLog } from "@conun/sdk/internal";
import { toHex } from "@conun/vm";

/** Characters of a program's words, or output, that are shown. */
const SHOWN = 2000;

/**
 * What a program wrote to standard error, for people. Nothing in it may command the terminal: the program may be a
 * stranger's.
 */
export function wordsOf(log: Uint8Array): string {
  const text = new TextDecoder().decode(log).replace(/\r\n/g, "\n");
  const shown = text.replace(/[^\P{C}\n\t]/gu, " ").trimEnd();
  return shown.length > SHOWN ? `${shown.slice(0, SHOWN)} ...` : shown;
}

/** The same in lines that say whose words they are; nothing if there are none. */
export function quoted(log: Uint8Array): string {
  const words = wordsOf(log);
  return words === "" ? "" : `it wrote to standard error:\n${words.replace(/^/gm, "  ")}`;
}

/** As {@link quoted}, but keeps the end of a long log, where a program says why it failed. */
export const quotedEnd = (log: Uint8Array): string => quoted(Buffer.from(plainLog(log).slice(-SHOWN)));

/** The output as text if it is that, else as bytes; cut if it is long. */
export function preview(output: Uint8Array): string {
  const cut = (text: string): string => (text.length > SHOWN ? `${text.slice(0, SHOWN)} ...` : text);
  try {
    const text = new TextDecoder("utf-8", { fatal: true }).decode(output);
    if (![...text.slice(0, SHOWN)].some((letter) => letter < " " && !"\n\r\t".includes(letter))) {
      return cut(text.replace(/\n$/, ""));
    }
  } catch {
    // Bytes, shown as such.
  }
  return cut(toHex(output.subarray(0, SHOWN)));
}

/** A whole path as one types it here: from this folder, if it lies in it. */
export function pathText(path: string): string {
  const near = relative(process.cwd(), path);
  return near.startsWith("..") || isAbsolute(near) ? path : near;
}

/** A path as it stands in a command line that is shown to be copied. */
export function argumentText(path: string): string {
  if (/^[\w./:\\-]+$/.test(path)) return path;
  if (process.platform !== "win32") return JSON.stringify(path);
  // There, backslashes are special only before a quote.
  return `"${path.replace(/(\\*)"/g, '$1$1\\"').replace(/\\+$/, "$&$&")}"`;
}
