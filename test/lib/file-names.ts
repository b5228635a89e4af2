import * as fc from "fast-check";

const TEXTS = [
  ...["a", "A", "b", ".txt", ".tar.gz", "chr1:1-100", "C:", "\\", "..\\", "\n", "\x1b[2J", "\x7f", "\u009b", "\u202e"],
  ...[".", " ", "*", "?", '"', "<", "|", "%3A", "~2", "CON", "nul", "com1", "\ufeff", "\ufffd", "😀", "ß", "SS"],
  ...["\u00e9", "e\u0301", "\u00c9", "stdout", "_stdout", "STDOUT", "RENAMED.txt", ".DS_Store", ".conun-0.tmp"],
];
/** Latin-1, a cut character, an encoded surrogate and an overlong slash. */
const NOT_UTF8 = [[0xe9], [0xff], [0xf0, 0x9f], [0xed, 0xb2, 0x80], [0xc0, 0xaf]];
const PIECES = [...TEXTS, ...NOT_UTF8].map((piece) => Buffer.from(piece as string).toString("latin1"));

const short = fc.array(fc.constantFrom(...PIECES), { minLength: 1, maxLength: 2 }).map((pieces) => pieces.join(""));
const name = fc
  .oneof(
    { arbitrary: short, weight: 8 },
    { arbitrary: short.map((end) => end.padStart(255, "x")), weight: 1 },
    {
      arbitrary: fc.string({ unit: fc.integer({ min: 1, max: 255 }).map((byte) => String.fromCharCode(byte)) }),
      weight: 1,
    },
  )
  .filter((text) => !/^\.{0,2}$|\//.test(text));

/** Paths that can all exist in one Linux folder, and are hard for other systems. Each character is a byte, as in Latin-1. */
export const linuxPaths: fc.Arbitrary<string[]> = fc
  .uniqueArray(
    fc.array(name, { minLength: 1, maxLength: 2 }).map((names) => names.join("/")),
    { minLength: 1, maxLength: 30, size: "max" },
  )
  .map((paths) => paths.filter((path) => !paths.some((other) => other.startsWith(`${path}/`))));

/** Runs an action while `process.platform` says Windows. */
export async function asOnWindows<T>(action: () => T | Promise<T>): Promise<T> {
  const { platform } = process;
  Object.defineProperty(process, "platform", { value: "win32" });
  try {
    return await action();
  } finally {
    Object.defineProperty(process, "platform", { value: platform });
  }
}
