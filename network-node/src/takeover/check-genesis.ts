// Nothing is played. All CON is minted to `Takeover`, which gives it out by the list whose hash it is made with and in no other
// way: so whatever else the first transactions do, they cannot change who gets what.
import { isDeepStrictEqual } from "node:util";
import { artifactOf, listOf, takeoverCalls } from "@conun/contracts/internal/deploy";
import { type Address, sameAddress } from "@conun/sdk";
import { sum } from "@conun/sdk/internal";
import { getCreateAddress, Interface, Transaction } from "ethers";
import { networkError } from "../errors.ts";
import { type Genesis, genesisSchema } from "../folder/genesis.ts";
import { toStruct } from "../folder/seat.ts";
import { executionGenesis } from "../founding/engine-genesis.ts";
import { FOUNDING_FEES, fundsFor } from "../founding/rehearsal.ts";
import type { Takeover } from "./allot.ts";
import { planOf } from "./plan.ts";

const differs = (how: string): Error =>
  networkError("TAKEOVER_INVALID", `The genesis is not that of this takeover: ${how}.`, {
    hint: "Do not rely on this network. Check with the file and the release of CONUN by which it was founded.",
  });

/** Verifies that the network of a genesis.json begins with exactly these amounts. Throws `TAKEOVER_INVALID`. */
export function checkGenesis(takeover: Takeover, text: string): Genesis {
  const { genesis, sent } = read(text);
  const { deployment, founders, transactions, execution } = genesis;
  const { deployer, token, exchange, members, takeover: giver } = deployment;
  if (giver === undefined) throw differs("it takes over no token");
  const plan = planOf(takeover, founders);

  const requireMade = (address: Address, name: string, args: readonly unknown[], value = 0n): void => {
    const { bytecode, abi } = artifactOf(name);
    const made = sent.find(({ nonce }) => sameAddress(getCreateAddress({ from: deployer, nonce }), address));
    const data = bytecode + new Interface(abi).encodeDeploy(args).slice(2);
    if (made?.to !== null || made.data !== data || made.value !== value) throw differs(`its ${name} is another one`);
  };
  requireMade(giver, "Takeover", [plan.origin, plan.supply, listOf(plan, deployment).first]);
  requireMade(token, "ConunToken", [giver]);
  requireMade(members, "Members", [founders.map(toStruct)]);
  requireMade(exchange, "CoinExchange", [token], plan.supply);

  const calls = takeoverCalls(plan, { ...deployment, takeover: giver });
  const [before, last] = [sent.slice(0, -calls.length), sent.slice(-calls.length)];
  const isSent = calls.every(({ to, data, gas }, index) => {
    const one = last[index];
    return sameAddress(one?.to ?? undefined, to) && one?.data === data && one.gasLimit === gas;
  });
  if (!isSent || before.some(({ to }) => sameAddress(to ?? undefined, giver))) {
    throw differs("its transactions do not give out the list");
  }

  const { alloc, extraData } = executionGenesis({ deployment, transactions, founder: deployer, funds: fundsFor(sent) });
  const isSame = isDeepStrictEqual([alloc, extraData], [execution.alloc, execution.extraData]);
  if (!isSame || sum(sent.map(({ value }) => value)) !== plan.supply)
    throw differs("it has different balances or code");
  return genesis;
}

function read(text: string): { readonly genesis: Genesis; readonly sent: readonly Transaction[] } {
  try {
    const genesis = genesisSchema.parse(JSON.parse(text));
    const { deployer, chainId } = genesis.deployment;
    const sent = genesis.transactions.map((one) => Transaction.from(one));
    const isFounders = (one: Transaction, nonce: number): boolean =>
      one.type === 2 &&
      one.nonce === nonce &&
      one.chainId === BigInt(chainId) &&
      one.maxFeePerGas === FOUNDING_FEES.maxFeePerGas &&
      sameAddress(one.from ?? undefined, deployer);
    if (sent.every(isFounders) && genesis.founders.length > 0) return { genesis, sent };
  } catch {
    throw differs("it is damaged, or no genesis.json");
  }
  throw differs("its transactions are not those of its founder");
}
