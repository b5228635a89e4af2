import { readdir } from "node:fs/promises";
import { exitCode } from "@conun/sdk";
import { expect } from "chai";
import { programChecker } from "./lib/native.ts";

describe("conun program check --native", function () {
  this.timeout(300_000);
  const { path, check } = programChecker();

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
});
