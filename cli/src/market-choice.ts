// After an upgrade, a command about an earlier job works in that job's market.

import { withClient } from "@conun/cli-kit/internal";
import type { Deployment } from "@conun/contracts";
import { earlierDeployments } from "@conun/contracts/internal";
import { type Client, earlierClients, getJob, getMarketEvents, type JobId, sameAddress } from "@conun/sdk";
import type { NetworkDefinition } from "@conun/sdk/internal/node";
import { cliError } from "./errors.ts";
import type { Context } from "./globals.ts";

/** Whether a market has a job with this id, or one whose id begins like this. */
async function hasJob(client: Client, id: string, signal: AbortSignal): Promise<boolean> {
  if (id.length === 66) return (await getJob(client, { jobId: id as JobId, signal })).postedAt !== 0;
  for await (const { events } of getMarketEvents(client, { names: ["JobPosted"], signal })) {
    if (events.some((event) => event.name === "JobPosted" && event.jobId.startsWith(id))) return true;
  }
  return false;
}

/** The newest market that has the job; undefined if none has, or the text is no id. */
async function marketOfJob({ rpc, deployment }: NetworkDefinition, text: string, signal: AbortSignal) {
  const digits = /^(?:0x)?([0-9a-f]{1,64})$/i.exec(text)?.[1];
  if (digits === undefined || deployment.previous === undefined) return undefined;
  return withClient({ rpc, deployment, signal }, async (client) => {
    for (const one of [...(await earlierClients(client)), client].reverse()) {
      if (await hasJob(one, `0x${digits.toLowerCase()}`, signal)) return one.deployment.market;
    }
    return undefined;
  });
}

/** The network with the market that `--market` names, or else the market of the command's job. */
export async function withChosenMarket(network: NetworkDefinition, context: Context): Promise<NetworkDefinition> {
  const { config, job, signal } = context;
  const market = config.market ?? (job === undefined ? undefined : await marketOfJob(network, job, signal));
  if (market === undefined || sameAddress(market, network.deployment.market)) return network;
  const earlier: readonly Deployment[] = earlierDeployments(network.deployment);
  const deployment = earlier.find((one) => sameAddress(one.market, market));
  if (deployment === undefined) {
    const all = [...earlier, network.deployment].map((one) => one.market).join(", ");
    throw cliError("USAGE", `--market: ${market} is not a market of this network.`, {
      hint: `Its markets are: ${all}`,
    });
  }
  // A subgraph indexes the current market only.
  const { subgraph: _, ...rest } = network;
  return { ...rest, deployment };
}
