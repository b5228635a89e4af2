import { expect } from "chai";
import {
  type BroadcastMeaning,
  isAnswer,
  type Meaning,
  meaningOf,
  meaningOfBroadcast,
  meaningOfStatus,
} from "../src/rpc/answers.ts";

type Said = readonly [code: number, message: string, method?: string];

/** What services say: QuickNode, proxyd, dRPC, Infura, Alchemy, Ankr, public nodes, and the nodes behind them. */
const SAID: Readonly<Record<Exclude<Meaning, "logless">, readonly Said[]>> = {
  reverted: [
    [3, "execution reverted: Stopped"],
    [-32015, "VM execution error."],
    [-32000, "out of gas"],
  ],
  limited: [
    [-32007, "50/second request limit reached - reduce calls per second"],
    [-32007, ""],
    [-32012, "backend is over capacity"],
    [-32016, "over rate limit"],
    [-32005, "project ID request rate exceeded", "eth_getLogs"],
    [-32005, "", "eth_call"],
    [429, "Your app has exceeded its compute units per second capacity."],
    [-32005, "daily request count exceeded, request rate limited"],
  ],
  down: [
    [-32010, "backend offline"],
    [-32010, ""],
    [-32011, ""],
    [-32018, ""],
    [-32011, "no backend is currently healthy to serve traffic"],
    [-32018, "backend is currently not healthy to serve traffic"],
    [-32603, "service unavailable"],
  ],
  unanswered: [
    [-32015, "gateway timeout"],
    [-32015, ""],
    [30, "Request timeout on the free tier, please upgrade your tier to the paid one"],
    [-32000, "context deadline exceeded"],
    [-32603, "Internal error"],
  ],
  behind: [
    [-32000, "block not found"],
    [-32000, "header not found"],
    [-32602, "block range extends beyond current head block", "eth_getLogs"],
    [-32602, "requested block range is in the future", "eth_getLogs"],
    [-32000, "block 7 exists but transaction indexing is not yet complete, please try again later", "eth_getLogs"],
    [-32602, "request beyond head block: requested 8, head 7"],
    [-32000, "block 8 is not executed (last executed: 7)"],
    [-32000, "requested block range [7, 9] is beyond latest executed block 8", "eth_getLogs"],
    [-32000, "node is still initializing", "eth_getLogs"],
    [-32001, "0x5af1 could not be found"],
    [-32000, "pending state is not available"],
    [-39001, "Unknown block"],
    [-32602, "BlockOutOfRangeError: block height is 178 but requested was 180"],
    [-32019, "block is out of range"],
  ],
  pruned: [
    [-32000, "state is pruned"],
    [4444, "pruned history unavailable"],
    [4444, ""],
    [-32002, "No state available for block 7 (0x5af1)"],
    [-32000, "World state unavailable"],
    [-32000, "historical state 5af1 is not available"],
    [-32000, "missing trie node 5af1 (path ) state 0x5af1 is not available"],
    [-32000, "distance to target block exceeds maximum proof window"],
  ],
  tooMuch: [
    [-32005, "query returned more than 10000 results", "eth_getLogs"],
    [-32005, "", "eth_getLogs"],
    [-32602, "query exceeds max results 20000, retry with the range 1-7", "eth_getLogs"],
    [-32602, "exceed maximum block range 10000", "eth_getLogs"],
    [-32005, "Requested range exceeds maximum RPC range limit", "eth_getLogs"],
    [-32600, "You can make eth_getLogs requests with up to a 10 block range.", "eth_getLogs"],
    [-32614, "eth_getLogs is limited to a 10,000 range", "eth_getLogs"],
  ],
  refused: [
    [-32601, "the method eth_x does not exist"],
    [-32602, "invalid argument 0"],
  ],
};

/** What nodes say of a signed transaction: geth, reth, Nethermind, Erigon, Besu, anvil. */
const BROADCASTS: Readonly<Record<BroadcastMeaning, readonly string[]>> = {
  accepted: [
    "already known",
    "AlreadyKnown",
    "known transaction: 5af1",
    "Known transaction",
    "ALREADY_EXISTS: already known",
  ],
  nonceUsed: [
    "nonce too low",
    "nonce too low: next nonce 5, tx nonce 4",
    "OldNonce",
    "Nonce too low",
    "nonce has already been used",
    "STALE: mined",
  ],
  outbid: [
    "replacement transaction underpriced",
    "ReplacementNotAllowed",
    "Replacement transaction underpriced",
    "could not replace existing tx",
  ],
  notNow: [
    "transaction underpriced",
    "txpool is full",
    "FeeTooLow",
    "NonceGap",
    "max fee per gas less than block base fee",
    "Transaction nonce is too distant from current sender nonce",
  ],
  poor: ["insufficient funds for gas * price + value", "InsufficientFunds", "Upfront cost exceeds account balance"],
  refused: [
    "invalid sender",
    "intrinsic gas too low",
    "exceeds block gas limit",
    "InvalidTxChainId: wrong chain",
    "insufficient gas for floor data gas cost",
    "Transaction size exceeds maximum allowed size",
    "transaction invalid",
    "failed to recover sender",
  ],
  unknown: ["gateway timeout", "backend offline", "something that nobody has said before"],
};

describe("what services say", () => {
  for (const [meaning, said] of Object.entries(SAID)) {
    it(`${meaning}: ${said.length} ways to say it`, () => {
      for (const [code, message, method = "eth_call"] of said) {
        expect(meaningOf({ code, message }, method), `${code} ${message}`).to.equal(meaning);
        const isOne = ["reverted", "tooMuch", "refused"].includes(meaning);
        expect(isAnswer({ code, message }, method), `whether ${code} ${message} is an answer`).to.equal(isOne);
      }
    });
  }

  it("by status alone", () => {
    const statuses = { 429: "limited", 413: "tooMuch", 402: "down", 503: "down", 500: "unanswered", 504: "unanswered" };
    for (const [status, meaning] of Object.entries({ ...statuses, 404: "refused" })) {
      expect(meaningOfStatus(Number(status)), status).to.equal(meaning);
    }
  });

  for (const [meaning, texts] of Object.entries(BROADCASTS)) {
    it(`of a signed transaction, ${meaning}: ${texts.length} ways to say it`, () => {
      for (const message of texts) expect(meaningOfBroadcast({ code: -32000, message }), message).to.equal(meaning);
    });
  }
});
