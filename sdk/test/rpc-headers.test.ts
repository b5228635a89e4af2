import { expect } from "chai";
import { headersOnly } from "../src/rpc/headers.ts";

describe("blocks without transaction hashes", () => {
  function nodeWith(transactions, header) {
    const asked = [];
    const { ask } = headersOnly({
      close() {},
      async ask({ id, method }) {
        asked.push(method);
        if (method.startsWith("eth_getHeader")) return { id, ...header() };
        return { id, result: { number: "0x1", transactions: Array(transactions).fill("0x00") } };
      },
    });
    const block = async (inFull = false) => {
      const payload = { id: 1, jsonrpc: "2.0", method: "eth_getBlockByNumber", params: ["latest", inFull] };
      return (await ask(payload, new AbortController().signal)).result;
    };
    return { asked, block };
  }
  const bare = { number: "0x1", transactions: [] };
  const [BLOCK, HEADER] = ["eth_getBlockByNumber", "eth_getHeaderByNumber"];

  it("asks for headers only after a large block, and never in place of full transactions", async () => {
    const [small, large] = [3, 100].map((count) => nodeWith(count, () => ({ result: { number: "0x1" } })));
    for (const node of [small, small, large, large]) expect(await node.block()).to.deep.equal(bare);
    expect(small.asked).to.deep.equal([BLOCK, BLOCK]);
    expect((await large.block(true)).transactions).to.have.length(100);
    expect(large.asked).to.deep.equal([BLOCK, HEADER, BLOCK]);
  });

  it("goes back to blocks where a node refuses headers", async () => {
    const unknown = () => ({ error: { code: -32601, message: "no such method" } });
    const broken = () => {
      throw new Error("HTTP status 403");
    };
    for (const refusal of [unknown, broken]) {
      const node = nodeWith(100, refusal);
      for (let i = 0; i < 3; i++) expect(await node.block()).to.deep.equal(bare);
      expect(node.asked).to.deep.equal([BLOCK, HEADER, BLOCK, BLOCK]);
    }
  });
});
