import { expect } from "chai";
import { describeOtherDraws, requirePortable } from "../src/node/compile/portability.ts";

function refusal(code: string, { flags = [] as string[], isSnapshot = false } = {}) {
  try {
    requirePortable(new Map([["a.c", code]]), flags, isSnapshot);
  } catch (error) {
    return error;
  }
}
const useIn = (...given: Parameters<typeof refusal>) => /uses `(.*?)`/.exec(refusal(...given)?.message)?.[1];

describe("the check of C and C++", () => {
  it("refuses 32-bit integers and a missing device", () => {
    const uses = {
      'long n, sum = 0; scanf("%ld", &n);': "long",
      "long long a; unsigned long int b;": "long",
      "std::vector<long> v;": "long",
      "x = 1UL << 40;": "1UL",
      "x = 0xFFFFl * 1'000;": "0xFFFFl",
      "x = std::stol(text);": "stol",
      "best = LONG_MAX;": "LONG_MAX",
      'wchar_t quote = L\'"\'; long n; puts("");': "long",
      'open("/dev/random", 0);': "/dev/random",
    };
    for (const [code, use] of Object.entries(uses)) expect(useIn(code), code).to.equal(use);
  });

  it("ignores wide types, comments, strings and similar names", () => {
    const code = `unsigned long long a = 1ULL + 2ll; long unsigned long b = LLONG_MAX; long double c = 1.0L + 1e-5L + 2e9L;
      // long, and no "/dev/urandom"
      /* too long */ puts("a \\" long time(0)"); char q = '"'; int longest, v1l; double atol, rtol;
      auto help = R"x(a "
        long text)x"; puts("two \\
        long lines");`;
    expect(useIn(code)).to.equal(undefined);
  });

  it("gives the file and line of the first use, and the remedy", () => {
    const texts = new Map([
      ["a.c", "int a;"],
      ["b.h", "/* two\nlines */\ntypedef long count;\nlong b;"],
    ]);
    expect(() => requirePortable(texts, [], false)).to.throw(/^b\.h:3 uses `long`: `long` has 32 bits/);
    expect(refusal("long a;").hint).to.match(/int64_t.*CONUN_ACCEPT_32_BIT_LONG/);
  });

  it("lets a macro accept one difference, in a source or in the flags", () => {
    expect(useIn("#define CONUN_ACCEPT_32_BIT_LONG\nlong a;")).to.equal(undefined);
    expect(useIn("// #define CONUN_ACCEPT_32_BIT_LONG\nlong a;")).to.equal("long");
    const flags = ["-DCONUN_ACCEPT_32_BIT_LONG"];
    expect(useIn('long a; open("/dev/urandom", 0);', { flags })).to.equal("/dev/urandom");
  });

  it("refuses the clock and the process id only in a snapshot", () => {
    const uses = {
      "srand(time(NULL));": "time",
      "srand48(getpid());": "getpid",
      "while (clock () < end);": "clock",
      "auto t = std::chrono::steady_clock::now();": "steady_clock::now",
      "sim.clock(); double time(int step);": undefined,
    };
    for (const [code, use] of Object.entries(uses)) {
      expect([useIn(code), useIn(code, { isSnapshot: true })], code).to.deep.equal([undefined, use]);
    }
  });

  it("warns of distributions that draw other values", () => {
    const texts = new Map([["a.cpp", "std::normal_distribution<double> noise;"]]);
    expect(describeOtherDraws(texts)).to.match(/^a\.cpp:1 uses `normal_distribution`/);
  });
});
