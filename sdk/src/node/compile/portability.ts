/** Comments, and string and character literals. */
const NOT_CODE = /\/\/.*|\/\*[\s\S]*?\*\/|"(?:[^"\\\n]|\\.)*"|(?<!\w)'(?:[^'\\\n]|\\.)*'/g;
/** Types that are spelled with `long` and have at least 64 bits. */
const WIDE = /\blong\s+(?:(?:unsigned|signed|int)\s+)*long\b|\blong\s+double\b|\bdouble\s+long\b/g;
const DEVICE = /(?<=")\/dev\/u?random(?=")/;

const RULES: readonly (readonly [pattern: RegExp, consequence: string])[] = [
  [
    /\b(?:long|atol|strtou?l|stou?l|l(?:round|rint)f?|U?LONG_M(?:AX|IN)|__builtin_(?:popcount|clz|ctz)l)\b|(?<![\w.]|e[-+])(?:0[xX][\da-fA-F']+|\d[\d']*)(?:[uU]?[lL]|[lL][uU])\b/,
    "`long` has 32 bits on CONUN, and 64 on Linux and macOS, so values above 2,147,483,647 overflow silently. Use `long long` or `int64_t`, with the suffix LL and functions such as `strtoll`",
  ],
  [
    /(?<![\w.>])(?:clock|gettimeofday|clock_gettime)(?=\s*\()|(?<![\w.>])time(?=\s*\(\s*(?:0|NULL|nullptr|&\w+)\s*\))|\b\w+_clock::now\b/,
    "the clock does not advance while a task computes, and starts at the same time in every task. Timings are zero, a loop with a time limit never ends, and a seed from the clock repeats: seed with `getentropy` or `std::random_device`",
  ],
  [
    /\b(?:uniform_int|normal|lognormal|poisson|binomial|gamma|discrete)_distribution\b|\bdefault_random_engine\b|\bstd::shuffle\b/,
    "CONUN uses libc++, which draws other random values from the same seed than GCC's library. They have the same distribution",
  ],
  [
    /(?<![\w.>])getpid(?=\s*\()/,
    "the process id is the same in every task: seed with `getentropy` or `std::random_device`",
  ],
  [DEVICE, "that file does not exist on CONUN. Use `getentropy` or `std::random_device`"],
];

/**
 * Warnings about C and C++ that compiles, but may give another result than on a 64-bit computer. Each names the first use.
 *
 * @param texts Sources and headers, by their paths.
 */
export function portabilityWarnings(texts: ReadonlyMap<string, string>): string[] {
  const blank = (text: string): string => (DEVICE.test(text) ? text : text.replace(/[^\n]/g, " "));
  const codes = [...texts].map(([path, text]) => [path, text.replace(NOT_CODE, blank).replace(WIDE, blank)] as const);
  return RULES.flatMap(([pattern, consequence]) => {
    for (const [path, code] of codes) {
      const found = pattern.exec(code);
      if (found === null) continue;
      const line = code.slice(0, found.index).split("\n").length;
      return `${path}:${line} uses \`${found[0]}\`: ${consequence}`;
    }
    return [];
  });
}
