import protobuf from "protobufjs";

/**
 * As much of ABCI 2.0 (CometBFT 0.38 to 0.40) as the application reads and writes, by the numbers of its fields; what
 * is left out is skipped. `Block` is ours: the one transaction of each block of the consensus. It is stored, so its
 * numbers stay.
 */
const { root } = protobuf.parse(`
  syntax = "proto3";
  message Empty {}
  message Echo { string message = 1; }
  message Transactions { repeated bytes txs = 1; }
  message Checking { bytes tx = 1; }
  message Request {
    oneof kind {
      Echo echo = 1; Empty flush = 2; Empty info = 3; Empty initChain = 5; Empty query = 6; Checking checkTx = 8;
      Empty commit = 11; Empty listSnapshots = 12; Empty offerSnapshot = 13; Empty loadSnapshotChunk = 14;
      Empty prepareProposal = 16; Transactions processProposal = 17; Transactions finalizeBlock = 20;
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
      Echo echo = 2; Empty flush = 3; Info info = 4; Begun initChain = 6; Empty query = 7; Outcome checkTx = 9;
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
