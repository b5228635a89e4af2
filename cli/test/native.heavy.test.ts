import { readdir } from "node:fs/promises";
import { exitCode } from "@conun/sdk";
import { expect } from "chai";
import { programChecker } from "./lib/native.ts";

describe("conun program check --native", function () {
  this.timeout(300_000);
  const { path, check, checkWith } = programChecker();

  it("gives Python the same input, arguments, modules and files, and leaves the user's folder alone", async () => {
    const main = `import random, sys, helper
print(helper.twice(int(input())), sys.argv[1:], open("k.txt").read(), open("data/k.txt").read(), random.random())
open("bare.txt", "w").write(open("/data/k.txt").read())
open("/out/named.txt", "w").write("x")`;
    const files = { "main.py": main, "helper.py": "def twice(n): return 2 * n", "data/k.txt": "7" };
    const { code, stdout, stderr } = await check(files, "--native", "--files", path("data"), "--arg", "a b");
    expect(code, stderr).to.equal(exitCode.ok);
    expect(stdout).to.match(/native +no difference found; values that vary .* in standard output\n\n12 \['a b'\] 7 7/);
    expect(await readdir(path(), { recursive: true })).to.have.members([...Object.keys(files), "data", "input"]);
  });

  it("reports an overflow in C, with its line and cause", async () => {
    const files = {
      "a.c": '#include <stdio.h>\n#include "side.h"\nint main(void) { printf("area\\n%zu\\n", side() * side()); }',
      "side.h": "#include <stddef.h>\nsize_t side(void);",
      "side.c": '#include "side.h"\nsize_t side(void) { return 70000; }',
    };
    const { code, stderr } = await check(files, "--native");
    expect(code).to.equal(exitCode.unexpected);
    expect(stderr).to.match(
      /standard output, line 2\.\n +native: "4900000000"\n +CONUN: +"605032704"\n.*Integer overflow/,
    );
  });

  // C23, which is the default of GCC 15 and later, reserves `bool` and gives `twice()` no parameters.
  const C17 =
    "typedef int bool;\nint twice();\nint answer(void) { bool n = 21; return twice(n); }\nint twice(int n) { return 2 * n; }";
  for (const [name, declaration] of Object.entries({
    "a.c": "int answer(void);",
    "a.cpp": 'extern "C" int answer();',
  })) {
    it(`compiles C as C17 on both sides, in a program that starts in ${name}`, async () => {
      const main = '#include <stdio.h>\n#include "answer.h"\nint main(void) { printf("%d\\n", answer()); }';
      const { code, stdout, stderr } = await check(
        { [name]: main, "answer.h": declaration, "answer.c": C17 },
        "--native",
      );
      expect(code, stderr).to.equal(exitCode.ok);
      expect(stdout).to.match(/native +same result\n\n42\n/);
    });
  }

  const NEWER = {
    "-std=gnu23": {
      "a.c":
        '#include <stdio.h>\nint main() { constexpr int n = 0b101010; auto p = &n; printf("%d\\n", p == nullptr ? 0 : *p); }',
    },
    "-std=gnu++23": {
      "a.cpp":
        '#include <expected>\n#include <print>\nint main() { std::println("{}", std::expected<int, char>(42).value()); }',
    },
  };
  for (const [flag, files] of Object.entries(NEWER)) {
    it(`compiles a newer standard on both sides with CONUN_CFLAGS=${flag}`, async () => {
      const { code, stdout, stderr } = await checkWith({ CONUN_CFLAGS: flag }, files, "--native");
      expect(code, stderr).to.equal(exitCode.ok);
      expect(stdout).to.match(/native +same result\n\n42\n/);
    });
  }
});
