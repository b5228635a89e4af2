import { expect } from "chai";
import { mixer, picky } from "../../test/lib/programs.ts";
import { loadProgram } from "../src/requester/plan/program.ts";

describe("loading a program that was loaded before", () => {
  it("gives it back, unless it has other bytes now", async () => {
    const loaded = await loadProgram({ bytes: picky, name: "picky.wasm" }, undefined);
    const renamed = { ...loaded, name: "renamed.wasm" };
    expect(await loadProgram(renamed, undefined)).to.equal(renamed);

    const other = await loadProgram(mixer, undefined);
    for (const bytes of [mixer, mixer.slice()]) {
      const changed = await loadProgram({ ...loaded, bytes }, undefined);
      expect([changed.id, changed.pinned?.id, changed.name]).to.deep.equal([other.id, other.id, "picky.wasm"]);
    }
  });
});
