import { expect } from "chai";
import { toQuantity, ZeroAddress, ZeroHash } from "ethers";
import * as fc from "fast-check";
import protobuf from "protobufjs";
import "../../test/lib/seed.ts";
import { ChainApplication } from "../src/consensus/application.ts";
import { ChainClock } from "../src/consensus/clock.ts";
import { MalformedMessage, Request } from "../src/consensus/messages.ts";
import { decodeProposal, encodeProposal, MAX_ITEMS, type Proposal } from "../src/consensus/payload.ts";
import { MAX_MESSAGE_BYTES, requestsOf } from "../src/consensus/requests.ts";

const PARENT = { hash: ZeroHash, number: 7, time: 100, maker: ZeroAddress, burned: 0n };
const RUNS = { numRuns: 400 };

const hex = (constraints = {}) => fc.uint8Array(constraints).map((bytes) => `0x${Buffer.from(bytes).toString("hex")}`);
const fieldsOf = (names, value) => Object.fromEntries(names.split(" ").map((name) => [name, value]));
const proposals = fc.record({
  payload: fc.record({
    ...fieldsOf("feeRecipient stateRoot receiptsRoot prevRandao extraData blockHash", hex()),
    ...fieldsOf("gasLimit gasUsed timestamp baseFeePerGas blobGasUsed excessBlobGas", fc.nat().map(toQuantity)),
    logsBloom: hex({ minLength: 256, maxLength: 256 }),
    transactions: fc.array(hex()),
  }),
  blobHashes: fc.array(hex(), { maxLength: 2 }),
});

const transactionsOf = (txs) =>
  txs.reduce((writer, tx) => writer.uint32(10).bytes(tx), protobuf.Writer.create()).finish();
const framed = (request) => Buffer.from(Request.encodeDelimited(request).finish());
const requests = fc.oneof(
  fc.constantFrom("flush", "info", "commit", "prepareProposal").map((kind) => ({ kind, txs: [], sent: {} })),
  fc.uint8Array().map((tx) => ({ kind: "checkTx", txs: [], sent: { tx } })),
  fc
    .tuple(
      fc.constantFrom("processProposal", "finalizeBlock"),
      fc.array(fc.uint8Array({ size: "large" }), { minLength: 1 }),
    )
    .map(([kind, txs]) => ({ kind, txs: txs.slice(0, 2), sent: transactionsOf(txs) })),
);
const streamOf = (list) => Buffer.concat(list.map(({ kind, sent }) => framed({ [kind]: sent })));

/** Valid bytes with a few of them changed, removed or added; or any bytes. */
const damaged = (valid) =>
  fc.oneof(
    fc.uint8Array({ size: "medium" }).map(Buffer.from),
    fc
      .tuple(
        valid,
        fc.array(fc.tuple(fc.nat(), fc.nat(3), fc.uint8Array({ maxLength: 6 })), { minLength: 1, maxLength: 4 }),
      )
      .map(([bytes, edits]) =>
        edits.reduce((edited, [place, removed, added]) => {
          const at = place % (edited.length + 1);
          return Buffer.concat([edited.subarray(0, at), added, edited.subarray(at + removed)]);
        }, bytes),
      ),
  );

async function* inParts(bytes, size) {
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
}
const read = (bytes, size = 2 ** 16) => Array.fromAsync(requestsOf(inParts(bytes, size)));
const onlyMalformed = (error) => void expect(error).to.be.instanceOf(MalformedMessage);

describe("ABCI requests", () => {
  const summary = ({ kind, txs }) => [kind, txs.map((tx) => Buffer.from(tx).toString("hex"))];

  it("are read whole, however the connection splits them", () =>
    fc.assert(
      fc.property(fc.array(requests, { maxLength: 5 }), fc.integer({ min: 1, max: 300 }), async (list, size) => {
        expect((await read(streamOf(list), size)).map(summary)).to.deep.equal(list.map(summary));
      }),
    ));

  it("are read or refused as malformed, whatever the bytes", () =>
    fc.assert(
      fc.property(damaged(fc.array(requests, { maxLength: 3 }).map(streamOf)), (bytes) =>
        read(bytes, 50).then((list) => list.every(({ kind }) => kind in Request.fields), onlyMalformed),
      ),
      RUNS,
    ));

  it("are refused at their length if that is too large or endless", async () => {
    const tooLarge = protobuf.Writer.create().uint32(MAX_MESSAGE_BYTES + 1);
    for (const prefix of [tooLarge.finish(), Buffer.alloc(9, 0xff), Buffer.alloc(1_000, 0x80)]) {
      expect(String(await read(Buffer.from(prefix)).catch(String))).to.contain("longer than");
    }
  });

  it("decode only two of a proposer's millions of transactions", async () => {
    const [{ txs }] = await read(framed({ processProposal: Buffer.alloc(16 * 2 ** 20, "0a00", "hex") }));
    expect(txs).to.have.length(2);
  });
});

describe("a proposed block", () => {
  it("is decoded as it was encoded", () =>
    fc.assert(
      fc.property(proposals, (proposal) => {
        const { payload, blobHashes } = decodeProposal(encodeProposal(proposal), PARENT);
        expect(payload).to.deep.include(proposal.payload);
        expect(blobHashes).to.deep.equal(proposal.blobHashes);
      }),
    ));

  it("is decoded to a bounded size or refused as malformed, whatever the bytes", () =>
    fc.assert(
      fc.property(damaged(proposals.map(encodeProposal)), (bytes) => {
        let decoded: Proposal;
        try {
          decoded = decodeProposal(bytes, PARENT);
        } catch (error) {
          return onlyMalformed(error);
        }
        expect(JSON.stringify(decoded).length).to.be.below(3 * bytes.length + 1_000);
        expect(decoded.payload.timestamp).to.match(/^0x(0|[1-9a-f][\da-f]*)$/);
      }),
      RUNS,
    ));

  it("is refused before millions of empty items are decoded", () => {
    for (const item of ["7200", "7a00"]) {
      const bytes = Buffer.alloc(8 * 2 ** 20, item, "hex");
      expect(() => decodeProposal(bytes, PARENT)).to.throw(MalformedMessage, `more than ${MAX_ITEMS} items`);
    }
  });

  it("gets no vote with blobs or beyond geth's size, but is executed if it is decided", async () => {
    const [faults, executed] = [[], []];
    const application = new ChainApplication(
      { origin: ZeroHash, head: PARENT },
      {
        execution: { execute: async (proposal) => void executed.push(proposal) },
        clock: new ChainClock(PARENT.time, true),
        logger: { warn: (_, { fault }) => faults.push(fault) },
      },
    );
    const [{ payload }] = await fc.sample(proposals, 1);
    const block = (blobHashes, transactions = []) => {
      const fields = { timestamp: toQuantity(PARENT.time + 1), logsBloom: `0x${"00".repeat(256)}`, transactions };
      return encodeProposal({ payload: { ...payload, ...fields }, blobHashes });
    };
    expect(await application.judge(block([]))).to.equal(true);
    expect(await application.judge(block([ZeroHash]))).to.equal(false);
    expect(await application.judge(block([], [`0x${"00".repeat(11 * 2 ** 20)}`]))).to.equal(false);
    expect(faults.join()).to.match(/blob transactions,it has more than \d+ bytes/);
    await application.finalize(block([ZeroHash]));
    expect(executed.map(({ blobHashes }) => blobHashes)).to.deep.equal([[], [ZeroHash]]);
  });

  it("stops the notices of pending transactions if it has transactions, and starts them again if it is empty", async () => {
    const watched = [];
    const nothing = async () => undefined;
    const application = new ChainApplication(
      { origin: ZeroHash, head: PARENT, onBlock: nothing },
      {
        execution: { execute: nothing, finalize: nothing, watchPool: async (isOn) => void watched.push(isOn) },
        clock: new ChainClock(PARENT.time, true),
      },
    );
    const [{ payload }] = await fc.sample(proposals, 1);
    for (const transactions of [["0x01"], []]) {
      const fields = { logsBloom: `0x${"00".repeat(256)}`, transactions };
      await application.finalize(encodeProposal({ payload: { ...payload, ...fields }, blobHashes: [] }));
      await application.commit();
    }
    expect(watched).to.deep.equal([false, true]);
  });
});
