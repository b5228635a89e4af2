import { readFile } from "node:fs/promises";
import { programOf } from "@conun/sdk/scripts";
import { pin } from "@conun/vm";
import { expect } from "chai";
import { readEngine } from "../scripts/engines.ts";
import { isRecomputable, isShowable, PAINTERS } from "../src/core/front/showcase.ts";
import { FLOWER } from "../src/core/new-flower.ts";

describe("outputs on the front page", () => {
  const stranger = { id: "0x1a", requester: "0x2b", programId: "0x3c", isProvable: true };

  it("are those of the examples that paint, where a forged one can be refuted", () => {
    expect(isShowable(stranger)).to.equal(false);
    expect(isShowable({ ...stranger, programId: PAINTERS.picture })).to.equal(true);
    expect(isShowable({ ...stranger, programId: PAINTERS.picture, isProvable: false })).to.equal(false);
  });

  it("are those of the jobs, programs and requesters that the host lists, in any case", () => {
    const shown = ["0x1A", "0x2B", "0x3C", "0x4d", "0x", ""].map((entry) => isShowable(stranger, [entry]));
    expect(shown).to.deep.equal([true, true, true, false, false, false]);
  });

  it("are never those of a pool job without fraud proofs, which may be private or a container's", () => {
    const jobs = [true, false].flatMap((isInPool) => [true, false].map((isProvable) => ({ isInPool, isProvable })));
    expect(jobs.map(isRecomputable)).to.deep.equal([true, false, true, true]);
  });

  it("know the examples as the app posts them: else write the new ids into `PAINTERS`", async function () {
    this.timeout(60_000);
    const script = { name: FLOWER.name, bytes: new TextEncoder().encode(FLOWER.content) };
    expect(PAINTERS).to.deep.equal({
      picture: pin(await readFile(new URL("../../examples/landscape/landscape.wasm", import.meta.url))).id,
      script: pin((await programOf(script, { engine: readEngine })).bytes).id,
    });
  });
});
