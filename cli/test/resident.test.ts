import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type BuildOptions, buildProgram, createKeystore, unlockKeystore } from "@conun/sdk/node";
import { expect } from "chai";
import { loadOnce, reuse, unlockOnce } from "../src/resident.ts";

describe("a process that stays for the next map", () => {
  it("packs and loads a script again only if it differs from the last one", async () => {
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

    expect(await load("print(3)")).to.equal(await load("print(3)"));
    expect(work).to.deep.equal({ packed: 4, loaded: 4 });
  });

  it("unlocks a wallet again only if its keystore has changed", async () => {
    const folder = await mkdtemp(join(tmpdir(), "conun-resident-"));
    const file = join(folder, "wallet.json");
    const password = [async () => "secret"];
    const create = () => createKeystore(file, password, { scryptN: 2 });
    const unlock = () => unlockOnce(file, () => unlockKeystore(file, password));
    try {
      await create();
      expect(await unlock(), "in a process that does not stay").to.not.equal(await unlock());
      process.env.CONUN_RESIDENT = "1";
      expect(await unlock()).to.equal(await unlock());
      await rm(file);
      expect(await unlock().catch(({ code }) => code)).to.equal("KEYSTORE_MISSING");
      expect(await create()).to.equal((await unlock()).address);
    } finally {
      delete process.env.CONUN_RESIDENT;
      await rm(folder, { recursive: true });
    }
  });

  it("loads every other program each time", async () => {
    const program = { name: "other.wasm", bytes: Uint8Array.of(1) };
    const load = () => loadOnce(program, async () => ({ ...program }));
    expect(await load()).to.not.equal(await load());
  });
});
