import { type Difference, isInteger, numbersIn } from "./compare.ts";

const WIDTH =
  "Integer overflow: the sandbox is a 32-bit machine. Use int64_t or long long in C, and dtype=np.int64 in numpy.";
const ROUNDING = "Floating-point rounding, which a long calculation can amplify.";
const ORDER = "The order of a set, a folder listing or equal sort keys differs between systems: sort the values.";
const FAILURE = "One of the runs failed: see its standard error.";
const BINARY = "Binary files are compared exactly: rounding, time stamps and library versions change their bytes.";
const VERSION = "The sandbox has other versions of the interpreter and its libraries: see docs/guides/programs.md.";

/** Causes that the program's source suggests. */
const IN_SOURCE: readonly (readonly [RegExp, string])[] = [
  [
    /\b(time|clock|now|today|perf_counter|monotonic|gettimeofday|Date)(_ns)?\(/,
    "The sandbox's clock starts in the year 2000 and does not measure real time.",
  ],
  [/\b(environ|getenv|process\.env|ENV)\b/, "Tasks do not receive your environment variables: pass arguments instead."],
  [
    /_distribution\b|\bunordered_(map|set)\b|\bstd::hash\b/,
    "Random distributions, hashes and unordered containers differ between C++ libraries.",
  ],
  [/\bhash\(/, "Python's hash() has 32 bits in the sandbox: use hashlib or zlib.crc32."],
  [/\b(toLocale\w+|localeCompare|Intl|setlocale)\b/, "The sandbox has no locale data."],
];

const wordsIn = (line: string): string => String(line.match(/[\p{L}\p{N}]+/gu)?.sort());

/** Likely causes of a difference, the most specific first. */
export function likelyCauses({ part, line, native, conun }: Difference, source: string): string[] {
  if (part === "exit code") return [FAILURE];
  const causes: string[] = [];
  if (line === undefined) {
    if (conun.includes("different")) causes.push(BINARY);
  } else if (wordsIn(native) === wordsIn(conun)) causes.push(ORDER);
  else {
    const actual = numbersIn(conun);
    const changed = numbersIn(native)
      .map((number, at) => ({ number, a: Number(number), b: Number(actual[at]) }))
      .filter(({ a, b }) => a !== b);
    if (changed.some(({ number, a, b }) => isInteger(number) && Math.abs(a) >= 2 ** 31 && Math.abs(b) <= 2 ** 32))
      causes.push(WIDTH);
    if (changed.some(({ number, a, b }) => !isInteger(number) && Math.abs(a - b) < 1e-4 * Math.abs(a)))
      causes.push(ROUNDING);
  }
  causes.push(...IN_SOURCE.filter(([pattern]) => pattern.test(source)).map(([, cause]) => cause));
  return causes.length > 0 ? causes : [VERSION];
}
