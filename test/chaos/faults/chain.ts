import { setTimeout as sleep } from "node:timers/promises";
import type { ServiceFaults } from "../../lib/rpc/service.ts";
import { type Cafe, DEEPEST_FORK } from "../cafe.ts";
import { type Fault, forAWhile } from "./fault.ts";

/** More blocks than are ever read again. */
const NO_LOGS_SECONDS = 100;
/** Two jobs come in this time. */
const DEAR_SECONDS = 40;
const CHEAP_AGAIN_MS = 3000;

async function misbehave({ endpoint }: Cafe, faults: ServiceFaults, seconds?: number): Promise<void> {
  await forAWhile(
    () => {
      endpoint.service.faults = faults;
    },
    () => {
      endpoint.service.faults = {};
    },
    seconds,
  );
}

function raiseGas(cafe: Cafe, factor: number, seconds?: number): Promise<void> {
  const { gas } = cafe;
  const set = (to: number) => () => {
    gas.factor = to;
  };
  return cafe.inTurn(async () => {
    await forAWhile(set(factor), set(1), seconds);
    await sleep(CHEAP_AGAIN_MS);
  });
}

/** What happens between the hub and the chain, and to the chain itself. */
export const chain: readonly Fault[] = [
  {
    name: "endpoint silent",
    said: /CHAIN_UNAVAILABLE/,
    strike: ({ endpoint }) =>
      forAWhile(
        () => {
          endpoint.cut = true;
        },
        () => {
          endpoint.cut = false;
        },
      ),
  },
  {
    name: "endpoint lags",
    said: /lacks block|behind/,
    mayPass: true,
    strike: (cafe) =>
      misbehave(cafe, { lag: 4, beyond: "empty", receiptsAfterMs: 2000, errorEvery: 7, timeoutEvery: 3 }),
  },
  {
    name: "endpoint refuses",
    said: /CHAIN_UNAVAILABLE/,
    strike: (cafe) => misbehave(cafe, { errorEvery: 1 }),
  },
  {
    name: "endpoint without logs",
    said: /leaves out logs/,
    strike: (cafe) => misbehave(cafe, { omitsLogs: "all" }, NO_LOGS_SECONDS),
  },
  {
    name: "endpoint lies",
    said: /and then lost it/,
    mayPass: true,
    strike: ({ endpoint }) =>
      forAWhile(
        () => {
          endpoint.swallows = true;
        },
        () => {
          endpoint.swallows = false;
        },
      ),
  },
  {
    name: "chain forks",
    said: /reorganised/,
    mayPass: true, // while the hub is not running
    strike: (cafe, random) =>
      cafe.inTurn(async () => {
        await cafe.market.request("anvil_reorg", 2 + Math.floor(random() * (DEEPEST_FORK - 1)), []);
        await cafe.fund();
      }),
  },
  {
    name: "gas a hundredfold",
    strike: (cafe) => raiseGas(cafe, 100, DEAR_SECONDS),
  },
  {
    name: "gas above the cap",
    said: /FEE_CAP_EXCEEDED|raising its fee/,
    mayPass: true,
    strike: (cafe) => raiseGas(cafe, 400),
  },
];
