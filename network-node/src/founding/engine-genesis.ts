import { payCode } from "@conun/contracts/internal/deploy";
import { concat, getBytes, keccak256, toQuantity } from "ethers";
import { SEAT_POWER } from "../consensus/abci.ts";
import type { Genesis } from "../folder/genesis.ts";
import { fingerprintOf } from "../folder/keys.ts";
import type { Seat } from "../folder/seat.ts";
import type { Rehearsed } from "./rehearsal.ts";

/** The rules of the EVM. */
export const HARDFORK = "osaka";
/** Fees rise above half of it: 2,400 transfers of coins, or 130 jobs, in each block. */
const GAS_LIMIT = 100_000_000;

const BY_BLOCK =
  "homestead eip150 eip155 eip158 eip170 byzantium constantinople petersburg istanbul berlin london".split(" ");
const BY_TIME = ["shanghai", "cancun", "prague", HARDFORK];
const BLOBS = { target: 6, max: 9, baseFeeUpdateFraction: 5_007_716 };

/** Contracts that geth calls in each block. */
const SYSTEM: Readonly<Record<string, string>> = {
  // Hashes of the last 8,191 blocks, which seeds are: the code is that of EIP-2935.
  "0x0000F90827F1C53a10cb7A02335B175320002935":
    "0x3373fffffffffffffffffffffffffffffffffffffffe14604657602036036042575f35600143038111604257611fff81430311604257611fff9006545f5260205ff35b5f5ffd5b5f35611fff60014303065500",
  // Requests to Ethereum's validators (EIP-7002, EIP-7251), of which there are none: each just stops.
  "0x00000961Ef480Eb55e80D19ad83579A64c007002": "0x00",
  "0x0000BBdDc7CE488642fb579F8B00f3a590007251": "0x00",
};

/** geth's block 0. Its hash stands for the first transactions too, so members that differ in them do not agree. */
export function executionGenesis({ deployment, transactions, founder, funds }: Rehearsed): Genesis["execution"] {
  const system = Object.entries({ ...SYSTEM, ...payCode() }).map(([address, code]) => [
    address,
    { code, nonce: "0x1", balance: "0x0" },
  ]);
  return {
    config: {
      chainId: deployment.chainId,
      ...Object.fromEntries([
        ...BY_BLOCK.map((name) => [`${name}Block`, 0]),
        ...BY_TIME.map((name) => [`${name}Time`, 0]),
      ]),
      terminalTotalDifficulty: 0,
      blobSchedule: Object.fromEntries(BY_TIME.slice(1).map((name) => [name, BLOBS])),
    },
    timestamp: "0x0",
    difficulty: "0x0",
    gasLimit: toQuantity(GAS_LIMIT),
    baseFeePerGas: "0x7",
    extraData: keccak256(concat(transactions)),
    alloc: { ...Object.fromEntries(system), [founder]: { balance: toQuantity(funds) } },
  };
}

/** CometBFT's. */
export function consensusGenesis(founders: readonly Seat[], { deployment, founder }: Rehearsed): Genesis["consensus"] {
  return {
    // Long past: CometBFT waits for this moment, and a member's clock may be behind.
    genesis_time: "2026-01-01T00:00:00Z",
    chain_id: `conun-${deployment.chainId}-${founder.slice(2, 10).toLowerCase()}`,
    initial_height: "1",
    consensus_params: {
      block: { max_bytes: String(16 * 2 ** 20), max_gas: "-1" },
      evidence: { max_age_num_blocks: "100000", max_age_duration: "172800000000000", max_bytes: String(2 ** 20) },
      validator: { pub_key_types: ["ed25519"] },
    },
    validators: founders.map(({ name, key }) => ({
      name,
      address: fingerprintOf(getBytes(key)).toUpperCase(),
      pub_key: { type: "tendermint/PubKeyEd25519", value: Buffer.from(getBytes(key)).toString("base64") },
      power: String(SEAT_POWER),
    })),
  };
}
