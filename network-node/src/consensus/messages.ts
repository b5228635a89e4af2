import protobuf from "protobufjs";

/**
 * As much of ABCI 2.0 (CometBFT 0.38 to 0.40) as the application reads and writes, by the numbers of its fields; what
 * is left out is skipped. `Block` is ours: the one transaction of each block of the consensus. It is stored, so its
 * numbers stay. The two requests that carry a proposer's transactions are read with {@link valuesOf}.
 */
const { root } = protobuf.parse(`
  syntax = "proto3";
  message Empty {}
  message Echo { string message = 1; }
  message Transactions { repeated bytes txs = 1; }
  message Checking { bytes tx = 1; }
  message Query { string path = 2; }
  message Request {
    oneof kind {
      Echo echo = 1; Empty flush = 2; Empty info = 3; Empty initChain = 5; Query query = 6; Checking checkTx = 8;
      Empty commit = 11; Empty listSnapshots = 12; Empty offerSnapshot = 13; Empty loadSnapshotChunk = 14;
      Empty prepareProposal = 16; bytes processProposal = 17; bytes finalizeBlock = 20;
    }
  }

  message Info { int64 lastBlockHeight = 4; bytes lastBlockAppHash = 5; }
  message Begun { bytes appHash = 3; }
  message Outcome { uint32 code = 1; }
  message Verdict { int32 status = 1; }
  message PublicKey { bytes ed25519 = 1; }
  message ValidatorUpdate { PublicKey pubKey = 1; int64 power = 2; }
  message Finalized { repeated Outcome txResults = 2; repeated ValidatorUpdate validatorUpdates = 3; bytes appHash = 5; }
  message Response {
    oneof kind {
      Echo echo = 2; Empty flush = 3; Info info = 4; Begun initChain = 6; Outcome query = 7; Outcome checkTx = 9;
      Empty commit = 12; Empty listSnapshots = 13; Empty offerSnapshot = 14; Empty loadSnapshotChunk = 15;
      Transactions prepareProposal = 17; Verdict processProposal = 18; Finalized finalizeBlock = 21;
    }
  }

  message Block {
    bytes feeRecipient = 1; bytes stateRoot = 2; bytes receiptsRoot = 3; bytes logsBloom = 4; bytes prevRandao = 5;
    bytes gasLimit = 6; bytes gasUsed = 7; bytes timestamp = 8; bytes extraData = 9; bytes baseFeePerGas = 10;
    bytes blockHash = 11; bytes blobGasUsed = 12; bytes excessBlobGas = 13;
    repeated bytes transactions = 14; repeated bytes blobHashes = 15;
  }
`);

export const Request: protobuf.Type = root.lookupType("Request");
export const Response: protobuf.Type = root.lookupType("Response");
export const Block: protobuf.Type = root.lookupType("Block");

/** Bytes from the consensus are not the message that they should be. */
export class MalformedMessage extends Error {}

/** Runs a decoder. @throws MalformedMessage, whatever the decoder throws. */
export function decoding<T>(what: string, decode: () => T): T {
  try {
    return decode();
  } catch (cause) {
    throw new MalformedMessage(`${what} cannot be read: ${(cause as Error).message}`, { cause });
  }
}

/**
 * The values of repeated `bytes` fields, one at a time. An empty value has two bytes and takes a hundred when it is
 * decoded, so a proposer's lists are counted before that.
 */
export function* valuesOf(message: Uint8Array, ...fields: readonly number[]): Generator<Uint8Array> {
  for (const reader = protobuf.Reader.create(message); reader.pos < reader.len;) {
    const tag = reader.uint32();
    if (fields.includes(tag >>> 3) && (tag & 7) === 2) yield reader.bytes();
    else reader.skipType(tag & 7);
  }
}
