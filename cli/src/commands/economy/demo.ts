import { readFile } from "node:fs/promises";
import { type Address, con, createClient } from "@conun/sdk";
import { Conun } from "@conun/sdk/node";
import { conclude } from "../../demo/checks.ts";
import type { Context } from "../../globals.ts";
import { primesPath } from "../../installed.ts";
import { hireCrew } from "../../local/crew.ts";
import { startLocalMarket } from "../../local/market.ts";
import { COMMAND } from "../../name.ts";
import {
  beginProject,
  type Cast,
  failedSale,
  feesAndRewards,
  researchJob,
  SOFT_CAP,
  secondSale,
  settleSale,
  vote,
} from "./demo-story.ts";

/** Which of the chain's accounts are whose: 0 holds the foundation's CON. */
const [FOUNDER, BUYER, REQUESTER, OWNER] = [0, 1, 2, 3] as const;
const DAY = 86_400;

/** `conun demo economy`: plays sale, locks, fees, research, rewards and votes through on this machine. */
export async function demoEconomyCommand(context: Context): Promise<void> {
  const { out, signal } = context;
  const began = performance.now();
  const seconds = () => Number(((performance.now() - began) / 1000).toFixed(1));
  await using stage = new AsyncDisposableStack();
  const sale = { softCap: SOFT_CAP, secondRound: DAY, duration: 2 * DAY };
  const market = await startLocalMarket({ sale, signal });
  stage.defer(() => market.stop());
  const { chain, deployment, storage } = market;
  const crew = await hireCrew(market, [{ owner: market.account(OWNER) }], { logLevel: "silent", signal });
  stage.defer(() => crew.stop());
  await market.give(market.account(REQUESTER).address, con("100"));
  const clientOf = async (account: number) => {
    const client = await createClient({ rpc: chain.rpc, deployment, signer: market.account(account), signal });
    stage.defer(() => client.close());
    return client;
  };
  const connection = { rpc: chain.rpc, deployment, storage: storage.url, signal };
  const requester = await Conun.connect({ ...connection, signer: market.account(REQUESTER) });
  stage.defer(() => requester.close());
  const cast: Cast = {
    market,
    founder: await clientOf(FOUNDER),
    buyer: await clientOf(BUYER),
    requester,
    owner: market.account(OWNER).address as Address,
    program: await readFile(primesPath()),
    signal,
    say: (text) => out.note(`${text} (${seconds()} s)`),
  };
  cast.say(
    "a chain with the sale, vesting, treasury, research fund and governance is running on this machine, with one worker",
  );

  const failed = await failedSale(cast);
  const { cast: next, con: bought } = await secondSale(cast);
  const project = await beginProject(next);
  const voted = await vote(next, project);
  const settled = await settleSale(next, bought);
  const shared = await feesAndRewards(next);
  const computed = await researchJob(next, project);

  const checks = [failed, voted, settled, shared, computed].flat();
  await stage.disposeAsync();
  conclude(context, checks, seconds(), [`${COMMAND} sale show`, `${COMMAND} vesting show`]);
}
