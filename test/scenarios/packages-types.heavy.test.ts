import { join } from "node:path";
import { expect } from "chai";
import { run } from "../../scripts/lib/run.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { EVERY_ENTRY, installedPackages } from "../lib/installed-packages.ts";

describe("the declaration files of the installed SDK", function () {
  this.timeout(900_000);
  const { inHome, write } = installedPackages("dapp");

  it("the SDK alone compiles with tsc's defaults: versions 5 and 6, import and require, each resolution", async () => {
    for (const file of ["every.mts", "every.cts"]) write(`../dapp/${file}`, EVERY_ENTRY);
    const compile = async (compiler: string, options: string): Promise<string> => {
      const args = [join(compiler, "bin/tsc"), "--noEmit", ...options.split(" "), "every.mts", "every.cts"];
      const { code, stdout } = await run(process.execPath, args, { cwd: inHome("dapp") });
      return code === 0 ? "" : `${compiler} ${options}\n${stdout}`;
    };
    const [five, six] = [inHome("dapp/node_modules/typescript5"), at("node_modules/typescript")];
    // Each takes long, so not every pair: the older version with the strictest resolution, the newer with the others.
    const problems = await Promise.all([
      compile(five, "--module node16"),
      compile(six, "--module nodenext"),
      compile(six, "--module preserve --moduleResolution bundler"),
    ]);
    expect(problems.join("")).to.equal("");
  });
});
