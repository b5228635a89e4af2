import { failure } from "../../errors/failure.ts";

/** Comments, and string and character literals, among them the raw strings of C++. */
const NOT_CODE =
  /\/\/(?:\\\r?\n|.)*|\/\*[\s\S]*?\*\/|\b(?:u8|[uUL])?R"([^\s()\\]{0,16})\([\s\S]*?\)\1"|"(?:[^"\\\n]|\\\r?\n|\\.)*"|(?<!\w)(?:u8|[uUL])?'(?:[^'\\\n]|\\.)*'/g;
/** Types that are spelled with `long` and have at least 64 bits. */
const WIDE = /\blong\s+(?:(?:unsigned|signed|int|const|volatile)\s+)*(?:long|double)\b|\bdouble\s+long\b/g;
const DEVICE = /(?<=")\/dev\/u?random(?=")/;

/** Code that compiles, but gives a wrong result without failing. */
interface Rule {
  readonly pattern: RegExp;
  readonly cause: string;
  readonly remedy: string;
  /** The macro with which a user accepts the difference. */
  readonly macro: string;
}

const RULES: readonly Rule[] = [
  {
    pattern:
      /\b(?:long|U?LONG_M(?:AX|IN))\b|\b(?:atol|strtou?l|stou?l|labs|l(?:round|rint)[fl]?|__builtin_(?:popcount|clz|ctz)l)(?=\s*\()|(?<![\w.]|e[-+])(?:0[xX][\da-fA-F']+|\d[\d']*)(?:[uU]?[lL]|[lL][uU])\b/,
    cause: "`long` has 32 bits in the sandbox, and 64 on Linux and macOS, so values above 2,147,483,647 would overflow",
    remedy: "Use `long long` or `int64_t`, with the suffix LL, the format %lld and functions such as `strtoll`.",
    macro: "CONUN_ACCEPT_32_BIT_LONG",
  },
  {
    pattern: DEVICE,
    cause: "that file does not exist in the sandbox",
    remedy: "Use `getentropy` or `std::random_device`.",
    macro: "CONUN_ACCEPT_NO_RANDOM_DEVICE",
  },
];

/** A snapshot would give all tasks the state of `runtime/linux/clock.c`, so it is linked without that. */
const SNAPSHOT_RULE: Rule = {
  pattern:
    /(?<![\w.>])(?:clock|gettimeofday|clock_gettime|timespec_get|getpid)(?=\s*\()|(?<![\w.>])time(?=\s*\(\s*(?:0|NULL|nullptr|&\w+)\s*\))|\b\w+_clock::now\b/,
  cause: "in a snapshot, the clock stands still, and it and the process id are the same in every task",
  remedy: "Limit loops by a count, and seed with `getentropy` or `std::random_device`.",
  macro: "CONUN_ACCEPT_FIXED_CLOCK",
};

const DISTRIBUTIONS =
  /\b(?:uniform_int|normal|lognormal|poisson|binomial|gamma|discrete)_distribution\b|\bdefault_random_engine\b|\bstd::shuffle\b/;

/** Sources and headers, by their paths. */
export type Texts = ReadonlyMap<string, string>;

function codeOf(texts: Texts): Texts {
  const blank = (text: string): string => text.replace(/[^\n]/g, " ");
  const unlessDevice = (text: string): string => (text.startsWith('"') && DEVICE.test(text) ? text : blank(text));
  return new Map([...texts].map(([path, text]) => [path, text.replace(NOT_CODE, unlessDevice).replace(WIDE, blank)]));
}

function firstUse(pattern: RegExp, codes: Texts): string | undefined {
  for (const [path, code] of codes) {
    const found = pattern.exec(code);
    if (found !== null) return `${path}:${code.slice(0, found.index).split("\n").length} uses \`${found[0]}\``;
  }
  return undefined;
}

/**
 * Refuses C and C++ that would silently give another result than on a 64-bit computer.
 *
 * @param flags The compiler's flags, which may define the macro that accepts a difference.
 * @throws ConunError `COMPILE_FAILED`.
 */
export function requirePortable(texts: Texts, flags: readonly string[], isSnapshot: boolean): void {
  const codes = codeOf(texts);
  for (const { pattern, cause, remedy, macro } of isSnapshot ? [...RULES, SNAPSHOT_RULE] : RULES) {
    const use = firstUse(pattern, codes);
    const definition = new RegExp(`(?:#\\s*define\\s+|-D\\s*)${macro}\\b`);
    if (use === undefined || [flags.join(" "), ...codes.values()].some((text) => definition.test(text))) continue;
    const hint = `${remedy} If the result does not depend on it, add \`#define ${macro}\` to a source, or set CONUN_CFLAGS=-D${macro}.`;
    throw failure("COMPILE_FAILED", `${use}: ${cause}.`, { hint });
  }
}

const NARROW_FORMAT =
  /^(?:\.\/)?(.+:\d+):\d+: warning: (format specifies type '(?:unsigned )?(?:long(?! long)|int|s?size_t)\b.* has type .*long long.*?) \[-Wformat\]/m;

/**
 * Refuses a format such as `%ld` for an `int64_t`, which is right on Linux but reads or prints 32 bits here.
 *
 * @param warnings What the compiler has said about a source.
 * @throws ConunError `COMPILE_FAILED`.
 */
export function requireWideFormats(warnings: string): void {
  const [, place, mismatch] = NARROW_FORMAT.exec(warnings) ?? [];
  if (place === undefined) return;
  const hint = "Use %lld or %llu, or PRId64 and SCNd64 from <inttypes.h>.";
  throw failure("COMPILE_FAILED", `${place} would lose half of a 64-bit integer in the sandbox: ${mismatch}.`, {
    hint,
  });
}

/** A warning that seeded draws are other ones than with GCC, though equally valid. */
export function describeOtherDraws(texts: Texts): string | undefined {
  const use = firstUse(DISTRIBUTIONS, codeOf(texts));
  const consequence = "which draws other random values from the same seed than GCC's library";
  return use && `${use}: CONUN uses libc++, ${consequence}. They have the same distribution`;
}
