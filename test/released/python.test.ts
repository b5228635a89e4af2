import { spawnSync } from "node:child_process";
import { expect } from "chai";
import { ROOT } from "../../scripts/lib/workspace.ts";
import { type PythonOffer, type PythonParameter, pythonOf } from "../../scripts/released/python.ts";
import { pythonWithRequirements } from "../lib/python-requirements.ts";
import { changedPython } from "./lib/compare-python.ts";
import { releasesWith } from "./lib/releases.ts";

describe("the released Python API", () => {
  it("is still offered", async function () {
    this.timeout(600_000);
    if (spawnSync("python3", ["-c", "import sys; sys.exit(sys.version_info < (3, 15))"]).status !== 0) this.skip();
    const today = pythonOf(ROOT, await pythonWithRequirements());
    for (const { name, offer } of releasesWith("python"))
      expect(changedPython(offer("python"), today), name).to.deep.equal([]);
  });

  const signature = (...parameters: PythonParameter[]): PythonOffer => ({ f: { kind: "function", parameters } });
  const first = { name: "first", kind: "POSITIONAL_ONLY" } as const;
  const option = { name: "option", kind: "KEYWORD_ONLY", default: "1" } as const;
  const was = signature(first, option);

  it("may gain optional parameters and rename positional-only ones", () => {
    expect(changedPython(was, signature({ ...first, name: "x" }, { ...option, name: "y" }, option))).to.deep.equal([]);
  });

  it("may not lose a name or a keyword, change a default or require more", () => {
    expect(changedPython(was, {})).to.deep.equal(["f: is gone"]);
    expect(changedPython(was, signature(first, { ...option, default: "2" }))).to.deep.equal([
      'f(option) by default: was "1", is "2"',
    ]);
    expect(changedPython(was, signature(first, { name: "other", kind: "KEYWORD_ONLY" }))).to.deep.equal([
      "f(option): is gone or has moved",
      "f(other): is newly required",
    ]);
  });
});
