import { type Client, CON, getGasTariff, getWordGas } from "@conun/sdk";
import { coinsPerConOf, gasInCon } from "@conun/sdk/protocol";

/** Gas of a seller's transactions: units beside new words of storage, and these words. */
const GAS = {
  /** The transfer. */
  exact: [90_000n, 1n],
  /** Holding, capturing, and voiding the rest. */
  "auth-capture": [260_000n, 2n],
  /** A deposit, and the refund that may follow it. */
  channel: [220_000n, 3n],
  /** One channel more in a claim. */
  claim: [30_000n, 0n],
  /** Posting a job, and closing it. */
  job: [165_000n, 3n],
} as const;

/** New words of storage that only a first payment writes: a permit, an allowance, a balance. */
const FIRST_WORDS = 4n;

/** The gas that the price of a payment covers, and the most that its transaction may use. */
export interface GasBudget {
  readonly priced: bigint;
  readonly cap: bigint;
}

export async function getGasBudget(client: Client, kind: "exact" | "auth-capture" | "channel"): Promise<GasBudget> {
  const [[units, words], wordGas] = [GAS[kind], await getWordGas(client)];
  return { priced: units + words * wordGas, cap: 2n * units + (words + FIRST_WORDS) * wordGas };
}

/** Wei of CON that each costs. */
export type GasCosts = Readonly<Record<keyof typeof GAS, bigint>>;

/** Where the chain's coin has no known worth, it is finite all the same: 100,000 units count as 0.0001 CON. */
const NOMINAL = { gasPrice: 10n ** 9n, wordGas: 22_100n, coinsPerCon: CON };

export async function getGasCosts(client: Client): Promise<GasCosts> {
  const coinsPerCon = coinsPerConOf(client.chainId, client.money);
  const tariff = coinsPerCon === undefined ? NOMINAL : await getGasTariff(client, coinsPerCon);
  const costs = Object.entries(GAS).map(([name, [units, words]]) => [
    name,
    gasInCon(units + words * tariff.wordGas, tariff),
  ]);
  return Object.fromEntries(costs);
}
