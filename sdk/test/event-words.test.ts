import { expect } from "chai";
import * as fc from "fast-check";
import { abis, compiled } from "../src/protocol/abi/contracts.ts";
import { eventWords } from "../src/protocol/abi/event-words.ts";

const events = Object.entries(abis).flatMap(([contract, abi]) =>
  abi.filter(({ type }) => type === "event").map((event) => ({ ...event, codec: compiled(contract).codec })),
);
/** Mostly values that fit an address, because any other is an error there. */
const word = fc
  .oneof(
    { arbitrary: fc.bigInt(0n, 2n ** 160n - 1n), weight: 9 },
    { arbitrary: fc.bigInt(0n, 2n ** 256n - 1n), weight: 1 },
  )
  .map((value) => value.toString(16).padStart(64, "0"));

function orError(decode: () => unknown): unknown {
  try {
    return decode();
  } catch {
    return "error";
  }
}

describe("events whose fields have one word each", () => {
  it("decode as in ethers, also with too few or too many words", async () => {
    const decoded = new Set<string>();
    const words = fc.array(word, { minLength: 16, maxLength: 16 });
    const surplus = fc.constantFrom(0, 0, 0, -1, 1);
    for (const { name, inputs, codec } of events) {
      const indexed = inputs.filter((input) => input.indexed).length;
      const property = fc.property(words, surplus, (all, extra) => {
        const topics = [codec.getEvent(name).topicHash, ...all.slice(0, indexed).map((one) => `0x${one}`)];
        const data = `0x${all.slice(indexed, inputs.length + extra).join("")}`;
        const own = orError(() => eventWords(inputs, { topics, data }));
        if (own === undefined) return;
        if (own !== "error") decoded.add(name);
        expect(own, name).to.deep.equal(orError(() => codec.decodeEventLog(name, data, topics).toArray()));
      });
      await fc.assert(property, { numRuns: 12 });
    }
    expect([...decoded]).to.include.members(["BatchClaimed", "ResultCommitted", "AssignmentPaid"]);
  });
});
