import { formatAmount } from "@conun/sdk/pay";
import type { Seller } from "../seller/seller.ts";
import { inToken } from "../seller/tokens.ts";
import { SCHEMES } from "../seller/types.ts";
import { DEFAULTS, LIMITS, STEPS_A_SECOND } from "./limits.ts";
import { LANGUAGES } from "./order.ts";
import type { Programs } from "./programs.ts";
import { mostOf, type Tariff } from "./tariff.ts";

/** What `GET /` says, to people and to agents. */
export function about({ conun, address, tokens, gas }: Seller, programs: Programs, tariff: Tariff): object {
  const [first = { language: "javascript", source: "console.log(6 * 7)" }] = programs.named.keys();
  const sent = [{ wasm: "a WASI program, in base64" }, { language: LANGUAGES.join(" | "), source: "a script's text" }];
  return {
    name: "CONUN gateway",
    description:
      "Runs programs on a market of computers, for x402 payments (version 2). Send a request, get 402 with its price, send it again with the payment. Programs, inputs and outputs are public.",
    routes: {
      "POST /run": { does: "runs a program once", example: { program: first, input: "1000" } },
      "POST /map": { does: "runs it once for each input", example: { program: first, inputs: ["1000", "2000"] } },
      "GET /refund?token=ADDRESS": {
        does: "gives back what is left in a channel: the address for a client's refund()",
      },
    },
    fields: {
      program: ["a name of `programs`", ...(programs.takesSent ? sent : [])],
      input: "standard input: a text, {stdin or stdinBase64, args, seed}, or any other JSON",
      seconds: `limit of each task, of ${STEPS_A_SECOND} steps each; or name steps`,
      outputBytes: "limit of each task's output",
    },
    headers: { "Idempotency-Key": "a UUID: the same request with it gets the paid answer again, for a day" },
    programs: Object.fromEntries([...programs.named].map(([name, { id }]) => [name, { programId: id }])),
    defaults: DEFAULTS,
    limits: LIMITS,
    payment: { network: `eip155:${conun.client.chainId}`, payTo: address, schemes: SCHEMES },
    prices: tokens.map((token) => {
      const told = (wei: bigint): string => formatAmount(inToken(wei, token), token);
      return {
        symbol: token.symbol,
        asset: token.address,
        oneRunAtMost: told(mostOf(tariff, 1, DEFAULTS.seconds * STEPS_A_SECOND)),
        perBillionSteps: told(tariff.steps),
        perThousandTasks: told(1000n * tariff.task),
        perBatch: told(tariff.batch),
        perJob: told(tariff.job),
        added: { "auth-capture": told(gas()["auth-capture"]), exact: told(gas().exact) },
      };
    }),
  };
}
