import { expect } from "chai";
import { portabilityWarnings } from "../src/node/compile/portability.ts";

const usesIn = (code: string) =>
  portabilityWarnings(new Map([["a.c", code]])).map((warning) => /uses `(.*?)`/.exec(warning)[1]);

describe("warnings about C and C++", () => {
  it("name 32-bit integers, the clock, a missing device and random distributions", () => {
    const uses = {
      "long long a; unsigned long int b;": "long",
      "std::vector<long> v;": "long",
      "x = 1UL << 40;": "1UL",
      "x = 0xFFFFl * 1'000;": "0xFFFFl",
      "x = std::stol(text);": "stol",
      "best = LONG_MAX;": "LONG_MAX",
      'open("/dev/random", 0);': "/dev/random",
      "std::normal_distribution<double> noise;": "normal_distribution",
      "srand(time(NULL));": "time",
      "srand48(getpid());": "getpid",
      "while (clock () < end);": "clock",
      "auto t = std::chrono::steady_clock::now();": "steady_clock::now",
    };
    for (const [code, use] of Object.entries(uses)) expect(usesIn(code), code).to.deep.equal([use]);
  });

  it("ignore wide types, comments, strings and similar names", () => {
    const code = `unsigned long long a = 1ULL + 2ll; long unsigned long b = LLONG_MAX; long double c = 1.0L + 1e-5L + 2e9L;
      // long
      /* too long */ puts("a \\" long time(0)"); char q = '"'; int longest, v1l; sim.clock(); double time(int step);`;
    expect(usesIn(code)).to.deep.equal([]);
  });

  it("give the file and line of the first use", () => {
    const texts = new Map([
      ["a.c", "int a;"],
      ["b.h", "/* two\nlines */\ntypedef long count;\nlong b;"],
    ]);
    expect(portabilityWarnings(texts)).to.have.length(1);
    expect(portabilityWarnings(texts)[0]).to.match(/^b\.h:3 uses `long`: `long` has 32 bits/);
  });
});
