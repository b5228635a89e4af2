import { expect } from "chai";
import { run } from "../lib/run.ts";
import { at } from "../lib/workspace.ts";

describe("the small Python engine", function () {
  this.timeout(600_000);

  it("is derived again from the numpy engine with the digest that ENGINES pins", async () => {
    const script = at("scripts", "python-engine", "main.ts");
    const { code, stderr } = await run(process.execPath, ["--conditions=conun-source", script, "--check"]);
    expect(code, stderr).to.equal(0);
  });
});
