import { expect } from "chai";
import * as fc from "fast-check";
import "../../test/lib/seed.ts";
import { encodeNodeLabel, MAX_LABEL_LENGTH, nodesIn, pseudonymOf, withNodeLabel } from "../src/protocol/node-label.ts";
import { MAX_URI_LENGTH, parseManifestUri } from "../src/storage/manifest-uri.ts";

const CID = "bafkreihdwdcefgh4dqkjv67uzcmw7ojee6xedzdetojuzjevtenxquvyku";
const nameOf = (node: number): string => pseudonymOf(`${node}`, "0x01");
const SHARED = nameOf(-1);
const roundTrip = (nodes) => nodesIn(`${CID} ${encodeNodeLabel(nodes, SHARED)}`, nodes.length);

describe("node labels", () => {
  it("have the documented form", () => {
    expect(encodeNodeLabel([undefined], SHARED)).to.equal(undefined);
    expect(encodeNodeLabel(["AAAAAA", "AAAAAA"], SHARED)).to.equal("nodes1:AAAAAA");
    // 10 00 01, then 01 and padding.
    expect(encodeNodeLabel(["BBBBBB", undefined, "AAAAAA", "AAAAAA"], SHARED)).to.equal("nodes1:AAAAAABBBBBB:hQ");
    expect(pseudonymOf("k", "0xAB")).to.equal(pseudonymOf("k", "0xab")).and.not.equal(pseudonymOf("k", "0xac"));
  });

  it("name the node of every task, for up to 127 nodes in 1,000 tasks", async () => {
    const node = fc.option(fc.nat(126).map(nameOf), { nil: undefined });
    await fc.assert(
      fc.property(fc.array(node, { maxLength: 1000, size: "max" }), (nodes) => {
        const all = [nameOf(0), ...nodes].slice(0, 1000);
        expect(roundTrip(all)).to.deep.equal(all);
      }),
      { numRuns: 30 },
    );
  });

  it("let the nodes with the fewest tasks share a name if there is no room", () => {
    const nodes = Array.from({ length: 1000 }, (_, task) => (task < 100 ? nameOf(0) : nameOf(task)));
    const read = roundTrip([undefined, ...nodes]);
    expect(encodeNodeLabel(nodes, SHARED).length).to.be.at.most(MAX_LABEL_LENGTH);
    expect([read[0], read[1], read.at(-1)]).to.deep.equal([undefined, nameOf(0), SHARED]);
    expect(nodes.every((node, task) => [node, SHARED].includes(read[task + 1]))).to.equal(true);
    const huge = Array.from({ length: 20_000 }, (_, task) => nameOf(task % 2));
    expect(new Set(roundTrip(huge))).to.deep.equal(new Set([SHARED]));
  });

  it("are ignored if they are malformed", () => {
    for (const label of ["", "AAAAA", "AAAAAABBBBBB", "AAAAAA:", "AAAAAA:AA", "AAAAAABBBBBB:w", "\u001b[2JAA"]) {
      expect(nodesIn(`${CID} nodes1:${label}`, 3), label).to.equal(undefined);
    }
  });

  it("are no place to ask, and keep a manifest URI readable", () => {
    const places = Array.from({ length: 8 }, (_, i) => `https://storage.example/${`${i}`.repeat(480)}`);
    const uri = withNodeLabel([CID, ...places].join(" "), `nodes1:${"/".repeat(600)}`);
    expect(uri.length).to.be.at.most(MAX_URI_LENGTH);
    expect(parseManifestUri(uri)).to.deep.equal({ cid: CID, providers: places.slice(0, 6) });
  });
});
