import type { EIP1193Provider } from "@nomicfoundation/ignition-core";
import type { GasParameters } from "./parameters.ts";

/** The prices in which chains differ, as far as disputes feel them. */
interface Prices {
  /** A word of storage that was zero before. */
  readonly newWord: number;
  /** The least that a transaction pays for a byte of its data (EIP-7623, EIP-7976), and for one that is zero. */
  readonly dataByte: number;
  readonly zeroByte: number;
}

/** A move at its largest, sent as it stands: `gas` by {@link CANCUN}, of which `newWords` and `bytes` may cost more elsewhere. */
interface Move {
  readonly gas: number;
  readonly newWords: number;
  readonly bytes: number;
  /** So many of the bytes are zeros at least. */
  readonly zeros: number;
}

const TRANSACTION = 21_000;
const CANCUN: Prices = { newWord: 22_100, dataByte: 16, zeroByte: 4 };

// What `pnpm bench dispute` measures, with room for the paths of large jobs.
const OPEN: Move = { gas: 235_000, newWords: 1, bytes: 5_700, zeros: 1_600 };
const DIVIDE: Move = { gas: 104_000, newWords: 0, bytes: 2_532, zeros: 300 };
const DIVIDE_NARROW: Move = { gas: 70_000, newWords: 0, bytes: 1_508, zeros: 300 };
const PROVE: Move = { gas: 139_000, newWords: 0, bytes: 2_600, zeros: 1_000 };
const ANSWER: Move = { gas: 275_000, newWords: 0, bytes: 6_900, zeros: 1_200 };

function gasAt({ newWord, dataByte, zeroByte }: Prices): GasParameters {
  const of = ({ gas, newWords, bytes, zeros }: Move): number =>
    Math.max(
      gas + newWords * Math.max(0, newWord - CANCUN.newWord),
      TRANSACTION + (bytes - zeros) * dataByte + zeros * zeroByte,
    );
  const defence = of(OPEN) + 4 * of(DIVIDE) + 2 * of(DIVIDE_NARROW) + of(PROVE);
  return { defence, open: of(OPEN), divide: of(DIVIDE), answer: of(ANSWER), newWord, dataByte };
}

/** What moves take by the rules of `cancun`: the figures of a game that is deployed without any. */
export const CANCUN_GAS: GasParameters = gasAt(CANCUN);

/** Code that returns the gas of writing a new word: GAS PUSH1 1 DUP1 SSTORE GAS SWAP1 SUB PUSH0 MSTORE PUSH1 32 PUSH0 RETURN. */
const WORD_PROBE = "0x5a600180555a90035f5260205ff3";
/** What it measures beside the word: PUSH1, DUP1 and GAS. */
const WORD_PROBE_GAS = 8;
/** Below 2^24: beyond that, state is paid out of gas that GAS does not show (EIP-8037). */
const PROBE_LIMIT = "0x1e8480";
/** So many that an estimate which is 1.5 % too high, as geth's may be, is less than one gas a byte too high. */
const PROBE_BYTES = 16_384;
/** An address without code. */
const NOBODY = "0x000000000000000000000000000000000000dEaD";

/** What the moves of a dispute take by the rules that a chain has now. It only asks: nothing is sent. */
export async function measureGas(provider: EIP1193Provider): Promise<GasParameters> {
  const ask = async (method: string, ...params: unknown[]): Promise<number> =>
    Number(await provider.request({ method, params }));
  const estimate = (data: string): Promise<number> => ask("eth_estimateGas", { to: NOBODY, data });
  // Hardhat's estimate for it is one too high.
  const empty = (await estimate("0x")) - 1;
  const priceOf = async (byte: string): Promise<number> =>
    Math.floor(((await estimate(`0x${byte.repeat(PROBE_BYTES)}`)) - empty) / PROBE_BYTES);
  return gasAt({
    newWord: (await ask("eth_call", { data: WORD_PROBE, gas: PROBE_LIMIT }, "latest")) - WORD_PROBE_GAS,
    dataByte: await priceOf("ff"),
    zeroByte: await priceOf("00"),
  });
}
