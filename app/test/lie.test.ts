import { readFileSync } from "node:fs";
import { compileProgram, inputRegion, pin, Runner } from "@conun/vm";
import { expect } from "chai";
import { COLUMNS, inputFor, LIMITS, mirrored, neighbourOf, TILES } from "../src/core/front/lie.ts";
import type { Result } from "../src/core/front/market.ts";
import { samplesOf } from "../src/core/front/samples.ts";

describe("the lie on the front page", () => {
  it("is the tile beside it, in the same row", () => {
    for (let tile = 0; tile < TILES; tile++) {
      expect(Math.abs(neighbourOf(tile) - tile)).to.equal(1);
      expect(Math.floor(neighbourOf(tile) / COLUMNS)).to.equal(Math.floor(tile / COLUMNS));
    }
  });

  it("is a picture like the true one, with the neighbour's pixels at their common edge", function () {
    this.timeout(30_000);
    const { module, id } = pin(readFileSync(new URL("../../examples/landscape/landscape.wasm", import.meta.url)));
    const program = compileProgram(module, id);
    const paint = (tile: number) => new Runner().run(program, inputRegion({ stdin: inputFor(tile) }), LIMITS).output;
    const [truth, neighbour] = [paint(0), paint(neighbourOf(0))];
    const forged = mirrored(neighbour);
    const [header, row] = [54, 120 * 3];
    const part = (of: Uint8Array, from: number, length: number) => [...of.subarray(from, from + length)];
    expect(part(forged, 0, header)).to.deep.equal(part(truth, 0, header));
    expect(part(forged, header + row - 3, 3)).to.deep.equal(part(neighbour, header, 3));
    expect(Buffer.compare(forged, truth)).not.to.equal(0);
    expect(Buffer.compare(mirrored(forged), neighbour)).to.equal(0);
  });
});

describe("results that the front page shows", () => {
  it("are final ones, each batch once, of as many jobs as there are", () => {
    const results = ["a0", "b0", "b1", "b2", "b2", "c0?"].map(
      ([job, batch, open]) => ({ job, batch: Number(batch), state: open ? "shown" : "done" }) as Result,
    );
    expect(samplesOf(results, 3).map(({ job, batch }) => job + batch)).to.deep.equal(["b2", "a0", "b1"]);
  });
});
