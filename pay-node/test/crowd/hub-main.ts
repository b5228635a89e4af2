// Reads its settings from standard input, runs a hub, and prints its address.
import { json } from "node:stream/consumers";
import type { Deployment } from "@conun/contracts";
import { createClient, describeError } from "@conun/sdk";
import { Wallet } from "ethers";
// Not the package: x402's libraries take seconds to load, at every start.
import { startHub } from "../../src/hub/hub.ts";

export interface HubTerms {
  readonly folder: string;
  /** For a till, in wei of CON. */
  readonly cover: string;
  readonly settleSeconds?: number;
}

export interface HubSettings extends HubTerms {
  readonly rpc: string;
  readonly deployment: Deployment;
  readonly privateKey: string;
}

const { rpc, deployment, privateKey, cover, ...terms } = (await json(process.stdin)) as HubSettings;
const hub = await startHub({
  ...terms,
  open: true,
  client: await createClient({ rpc, deployment, signer: new Wallet(privateKey), pollingMs: 100 }),
  tokens: [{ address: deployment.token, cover: BigInt(cover) }],
  onEvent: (event) => {
    if (event.type === "problem") process.stderr.write(`${event.what}: ${describeError(event.error).message}\n`);
  },
});
process.stdout.write(`${hub.url}\n`);
