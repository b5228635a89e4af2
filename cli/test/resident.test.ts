import { type BuildOptions, buildProgram } from "@conun/sdk/node";
import { expect } from "chai";
import { loadOnce, reuse } from "../src/resident.ts";

describe("a process that stays for the next map", () => {
  it("packs and loads a numpy script again only if it differs from the last one", async () => {
    const work = { packed: 0, loaded: 0 };
    // Packing the real engine takes seconds; the tests of the Python package do that.
    const counting: BuildOptions["reuse"] = (script) => reuse(script, async () => Uint8Array.of(++work.packed));
    const load = async (text: string, files?: string) => {
      const program = await buildProgram(text, { language: "python", files, reuse: counting });
      return loadOnce(program, async () => ({ ...program, id: ++work.loaded }));
    };
    const first = await load("import numpy\nprint(1)");
    expect(await load("import numpy\nprint(1)")).to.equal(first);
    expect(work).to.deep.equal({ packed: 1, loaded: 1 });

    expect([...(await load("import numpy\nprint(2)")).bytes]).to.deep.equal([2]);
    expect([...(await load("import numpy\nprint(2)", import.meta.filename)).bytes]).to.deep.equal([3]);
    expect(work).to.deep.equal({ packed: 3, loaded: 3 });
  });

  it("loads every other program each time", async () => {
    const program = { name: "other.wasm", bytes: Uint8Array.of(1) };
    const load = () => loadOnce(program, async () => ({ ...program }));
    expect(await load()).to.not.equal(await load());
  });
});
