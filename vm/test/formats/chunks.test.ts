import { outputRoot } from "@conun/vm";
import { chunkCount, rootOfChunk } from "@conun/vm/internal";
import { expect } from "chai";
import { binaryPath, treeLevels } from "../../src/trees/binary.ts";
import { ChunkTree } from "../../src/trees/chunks.ts";
import { regionDepth, regionTree } from "../../src/trees/region.ts";

const LENGTHS = [0, ...[32, 64, 2048, 4096, 8192, 12_288, 32_768, 65_536, 98_304].flatMap((n) => [n - 16, n, n + 1])];

describe("the tree of a region's chunks", () => {
  it("has the top and the paths of the tree over all leaves, around each border", () => {
    for (const length of LENGTHS) {
      const region = Uint8Array.from({ length }, (_, at) => 1 + ((at * at) % 251));
      const count = Math.ceil(length / 32);
      const leaves = new Uint8Array(32 * Math.max(1, count));
      leaves.set(region);
      const [tree, depth] = [new ChunkTree(region), regionDepth(length)];
      const top = treeLevels(leaves, depth).at(-1);
      expect([tree.top, regionTree(region)], `${length}`).to.deep.equal([top, top]);
      for (const leaf of count === 0 ? [] : [0, count >> 1, count - 1]) {
        const shown = [leaves.slice(32 * leaf, 32 * leaf + 32), ...binaryPath(leaves, depth, leaf)];
        expect(tree.leaf(leaf), `leaf ${leaf} of ${length}`).to.deep.equal(shown);
      }
      for (const index of [...Array(chunkCount(length) + 1).keys(), 2 ** 31]) {
        expect(rootOfChunk("output", tree.chunk(index), index)).to.deep.equal(outputRoot(region));
      }
    }
  });
});
