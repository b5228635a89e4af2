import { join } from "node:path";
import { createPayer } from "@conun/pay-node";
import { formatAmount, getPayToken, parseAmount } from "@conun/sdk/pay";
import { fundsOf, hasNoCoins, jsonOf, type Scene } from "./cast.ts";

/** The gateway's answer, as far as it is looked at. */
interface Computed {
  readonly results: readonly { readonly output?: string }[];
  readonly payment: { readonly units: string };
}

/** Up to where primes are counted. */
const BOUNDS = Array.from({ length: 100 }, (_, index) => 1000 * (index + 1));

/** All primes up to a bound, found without the market. */
function primesUpTo(bound: number): number[] {
  const [struck, primes] = [new Uint8Array(bound + 1), [] as number[]];
  for (let number = 2; number <= bound; number++) {
    if (struck[number]) continue;
    primes.push(number);
    for (let multiple = number * number; multiple <= bound; multiple += number) struck[multiple] = 1;
  }
  return primes;
}

export const agent: Scene = async ({ pay, folder, clientOf, signal, say }) => {
  const client = await clientOf("agent");
  const [token, before] = await Promise.all([getPayToken(client, pay.dollar), fundsOf(client, pay.dollar)]);
  const dollars = (amount: bigint): string => `${formatAmount(amount, token)} test dollars`;
  say(`an agent has ${dollars(before)}, no CON and no native tokens for gas`);

  const max = parseAmount("1", token);
  const payer = await createPayer({
    ...{ client, max, token: token.address, dataDir: join(folder, "agent") },
    confirm: ({ amount }) =>
      say(`it asks the gateway for ${BOUNDS.length} counts of primes: 402, ${dollars(amount)} at most`),
  });
  const url = `${pay.gateway.url}/map`;
  const request = { method: "POST", body: JSON.stringify({ program: "primes", inputs: BOUNDS.map(String) }), signal };
  const began = performance.now();
  const { results, payment } = await jsonOf<Computed>(await payer.fetch(url, request));
  const seconds = ((performance.now() - began) / 1000).toFixed(1);
  const primes = primesUpTo(Math.max(...BOUNDS));
  const right = BOUNDS.filter(
    (bound, index) => Number(results[index]?.output) === primes.findLastIndex((prime) => prime <= bound) + 1,
  );
  say(`it pays by x402, workers compute, and after ${seconds} s it has ${right.length} right results`);

  await payer.refund(url, request);
  const cost = before - (await fundsOf(client, token.address));
  say(`it withdraws the rest of its deposit; the results cost ${dollars(cost)}`);
  const hasNoMore = (await fundsOf(client)) === 0n && (await hasNoCoins(client));
  return [
    { what: `the agent has ${BOUNDS.length} right results`, holds: right.length === BOUNDS.length },
    { what: "the agent paid what its answer says", holds: cost > 0n && cost === BigInt(payment.units) },
    { what: "the agent needed neither CON nor native tokens", holds: hasNoMore },
  ];
};
