import { type Address, createClient, describeError } from "@conun/sdk";
import { type Check, conclude } from "../../../demo/checks.ts";
import type { Context } from "../../../globals.ts";
import { hireCrew } from "../../../local/crew.ts";
import { temporaryFolder } from "../../../local/folder.ts";
import { startLocalMarket } from "../../../local/market.ts";
import { setUpLocalPay } from "../../../local/pay.ts";
import { startTogether } from "../../../local/together.ts";
import { COMMAND } from "../../../name.ts";
import { GATEWAY_PORT } from "../defaults.ts";
import { agent } from "./agent.ts";
import { cafe } from "./cafe.ts";
import { ACCOUNTS, type Cast, DEPOSIT, type Scene } from "./cast.ts";
import { concert } from "./concert.ts";
import { film } from "./film.ts";
import { REWARDS, survey } from "./survey.ts";
import { openWebShop } from "./web-shop.ts";

const SCENES: Readonly<Record<string, Scene>> = {
  "A concert": concert,
  "A shop without a connection": cafe,
  "A survey": survey,
  "A film": film,
  "An agent": agent,
};
/** The CON that people begin with. */
const MEANS = [
  [ACCOUNTS.fan, DEPOSIT],
  [ACCOUNTS.guest, DEPOSIT],
  [ACCOUNTS.viewer, DEPOSIT],
  [ACCOUNTS.institute, REWARDS],
] as const;
/** The accounts of the workers' owners. */
const OWNERS = [3, 4];

type Stage = Omit<Cast, "say">;

/** `conun demo pay`: plays tickets, a shop, a survey, a film and an agent through on this machine. */
export async function demoPayCommand(context: Context): Promise<void> {
  const { out } = context;
  const began = performance.now();
  const seconds = () => Number(((performance.now() - began) / 1000).toFixed(1));
  await using parts = new AsyncDisposableStack();
  out.note("starting a chain, two workers, a payment hub, a gateway and a web shop on this machine");
  const stage = await setUp(parts, context);
  out.note(`everything is running, with test tokens (${seconds()} s)`);
  const checks = await play(stage, (text) => out.note(text));
  out.note("");
  await parts.disposeAsync();
  conclude(context, checks, seconds(), [
    `${COMMAND} pay fetch http://127.0.0.1:${GATEWAY_PORT}/run --data '{"program":"primes","input":"1000"}'`,
    `${COMMAND} pay --help`,
  ]);
}

async function setUp(parts: AsyncDisposableStack, { out, signal }: Context): Promise<Stage> {
  const onError = (error: unknown) => void (signal.aborted || out.note(`payments: ${describeError(error).message}`));
  const folder = parts.adopt(temporaryFolder("conun-demo-pay-"), (one) => one.remove()).path;
  const market = parts.adopt(await startLocalMarket({ signal }), (one) => one.stop());
  const addressOf = (account: number) => market.account(account).address as Address;
  const payments = await setUpLocalPay(market, { dollarsFor: [addressOf(ACCOUNTS.agent)], signal });
  // Workers stop after the gateway, which waits for the jobs that it has posted.
  const workers = parts.use(new AsyncDisposableStack());
  const hire = async (signal: AbortSignal) => {
    const applicants = OWNERS.map((account) => ({ owner: market.account(account) }));
    workers.adopt(await hireCrew(market, applicants, { logLevel: "silent", signal }), (crew) => crew.stop());
    return undefined;
  };
  const { pay, shop } = await market.setUp(async () => {
    const [pay] = await startTogether(parts, signal, [
      (signal) => payments.start({ hubPort: 0, gatewayPort: 0, onError, signal }),
      hire,
      async () => void (await Promise.all(MEANS.map(([to, amount]) => market.give(addressOf(to), amount)))),
    ]);
    return { pay, shop: parts.adopt(await openWebShop({ market, pay, folder, signal }, onError), (one) => one.stop()) };
  });
  const clientOf: Cast["clientOf"] = async (who) => {
    const connection = { rpc: market.chain.rpc, deployment: market.deployment, signer: market.account(ACCOUNTS[who]) };
    return parts.adopt(await createClient({ ...connection, signal }), (client) => client.close());
  };
  return { market, pay, shop, folder, signal, clientOf };
}

/** Plays all scenes at once, and tells them one after another. One that throws ends the others. */
async function play(stage: Stage, tell: (text: string) => void): Promise<Check[]> {
  const failure = new AbortController();
  const signal = AbortSignal.any([stage.signal, failure.signal]);
  const playing = Object.entries(SCENES).map(async ([title, scene]) => {
    const lines = [`\n${title}`];
    const say = (text: string) => void lines.push(`  ${text}`);
    const checks = await scene({ ...stage, signal, say }).catch((error: unknown) => failure.abort(error));
    return { lines, checks: checks ?? [] };
  });
  const all: Check[] = [];
  for (const scene of playing) {
    const { lines, checks } = await scene;
    if (!signal.aborted) for (const line of lines) tell(line);
    all.push(...checks);
  }
  signal.throwIfAborted();
  return all;
}
