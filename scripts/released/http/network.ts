import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Deployment } from "@conun/contracts";
import type { Client } from "@conun/sdk";
import type { developmentSigner } from "@conun/sdk/node";
import { FREE_PORTS, Release, type ScriptOf } from "../release.ts";

type Addresses = Readonly<Record<"rpc" | "app" | "hub" | "gateway", string>> & { readonly deployment: Deployment };

/** Indexes of development accounts; `conun dev` funds them and runs its payment hub with the last. */
const ACCOUNTS = { customer: 1, merchant: 2, shop: 3, hub: 90 } as const;

/** The `conun dev` of a checkout, with one worker. */
export interface LocalNetwork extends Addresses, AsyncDisposable {
  readonly release: Release;
  readonly home: string;
  signer(role: keyof typeof ACCOUNTS): ReturnType<typeof developmentSigner>;
  connect(role: keyof typeof ACCOUNTS): Promise<Client>;
}

export async function startLocalNetwork(root: string, scriptOf?: ScriptOf): Promise<LocalNetwork> {
  const release = new Release(root, scriptOf);
  const { createClient } = await release.module<typeof import("@conun/sdk")>("sdk/src/index.ts");
  const node = await release.module<typeof import("@conun/sdk/node")>("sdk/src/node/index.ts");
  await using started = new AsyncDisposableStack();
  const home = mkdtempSync(join(tmpdir(), "conun-released-"));
  started.defer(() => rmSync(home, { recursive: true, force: true }));
  const dev = release.start("conun", ["dev", "--workers", "1", "--port", "0", ...FREE_PORTS], home);
  started.defer(async () => void (await dev.end("SIGTERM")));
  const addresses = (await dev.first()) as Addresses;
  const { rpc, deployment, app } = addresses;
  if (app === undefined) throw new Error(`The web app of ${root} is not built: run \`npx -y pnpm@12 build:app\``);
  const all = started.move();
  const signer: LocalNetwork["signer"] = (role) => node.developmentSigner(ACCOUNTS[role]);
  return {
    ...addresses,
    release,
    home,
    signer,
    connect: async (role) =>
      all.adopt(await createClient({ rpc, deployment, signer: signer(role) }), (one) => one.close()),
    [Symbol.asyncDispose]: () => all.disposeAsync(),
  };
}
