// The rules by which the chains of tests and benchmarks run.

/** `osaka` has the prices of Ethereum and Base, `amsterdam` those of Sepolia since Glamsterdam. */
export const HARDFORKS = ["cancun", "osaka", "amsterdam"] as const;
export type Hardfork = (typeof HARDFORKS)[number];

/** What `CONUN_TEST_HARDFORK` names, if it is set. */
export const CHOSEN_HARDFORK: Hardfork | undefined = hardforkNamed(process.env.CONUN_TEST_HARDFORK);

/** The rules wherever a test or a benchmark asks for no others. */
export const HARDFORK: Hardfork = CHOSEN_HARDFORK ?? "cancun";

/** The same for what needs anvil, which does not know `amsterdam`: the newest rules that it has. */
export const ANVIL_HARDFORK: Hardfork = HARDFORK === "amsterdam" ? "osaka" : HARDFORK;

/** As on Sepolia. */
const AMSTERDAM_BLOCK_GAS = 200_000_000;

/** What Hardhat's network has to be told to run by these rules. */
export function rulesOf(hardfork: Hardfork): {
  readonly hardfork: Hardfork;
  readonly transactionGasCap?: false;
  readonly blockGasLimit?: number;
} {
  if (hardfork !== "amsterdam") return { hardfork };
  // Gas for new state does not count against a transaction's cap (EIP-8037). Hardhat counts it, and would deploy nothing large.
  return { hardfork, transactionGasCap: false, blockGasLimit: AMSTERDAM_BLOCK_GAS };
}

function hardforkNamed(name: string | undefined): Hardfork | undefined {
  if (name === undefined || name === "") return undefined;
  const found = HARDFORKS.find((known) => known === name);
  if (found === undefined) throw new Error(`CONUN_TEST_HARDFORK is "${name}": name one of ${HARDFORKS.join(", ")}`);
  return found;
}
