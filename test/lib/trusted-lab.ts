// A validator's own gate, ledger and directory in front of a development chain. It needs neither geth nor CometBFT, so it
// also runs in the simulation. It applies no quotas.
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Client, findPool } from "@conun/sdk";
import { PROTOCOL_HEADERS } from "@conun/sdk/internal";
import { ZeroAddress } from "ethers";
import { Access } from "../../network-node/src/access/access.ts";
import { Gate, liftInvitation } from "../../network-node/src/access/gate.ts";
import { hashOfSecret, sendRecord } from "../../network-node/src/access/records.ts";
import { newKeys } from "../../network-node/src/folder/keys.ts";
import { portsOf } from "../../network-node/src/folder/settings.ts";
import { DiskBudget } from "../../network-node/src/gateway/disk-budget.ts";
import { GethCalls } from "../../network-node/src/gateway/geth-calls.ts";
import { newReceipts } from "../../network-node/src/gateway/new-receipts.ts";
import { answerRpc } from "../../network-node/src/gateway/rpc.ts";
import { Meter } from "../../network-node/src/gateway/usage.ts";
import { DIRECTORY_PATH, type Directory } from "../../sdk/src/access/directory.ts";
import type { ChainNode } from "./node.ts";
import { outsideProcesses } from "./simulation/process.ts";

/** A simulation replaces it, to count and disturb the requests of its processes. */
const realFetch = globalThis.fetch;
const SECRET = "colleague";
const TERMS = { expires: null, per: "month", compute: null, storage: null, stake: null } as const;

export interface TrustedLab {
  readonly url: string;
  /** Makes one of the administrator's pools the lab's own. */
  adoptPool(pool: number): Promise<void>;
  directory(): Promise<Directory>;
  /** Answers the body of an invited user's JSON-RPC request. */
  answer(body: string): Promise<string>;
  stop(): Promise<void>;
}

export const invitationAt = (url: string): string => `${url}/invite/${SECRET}`;
/** The RPC address for an invited user. @param url The lab's, or that of a wire to it. */
export const invitedRpc = (url: string): string => `${invitationAt(url)}/rpc`;

export async function openTrustedLab(node: ChainNode, administrator: Client): Promise<TrustedLab> {
  await sendRecord(administrator, { kind: "user", name: "colleague", terms: { ...TERMS, hash: hashOfSecret(SECRET) } });
  await sendRecord(administrator, { kind: "trust", isTrusted: true });

  const server = createServer({ keepAliveTimeout: 0 });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  // Only a usage report would ask the validator's storage. That request must not reach another test's port.
  const settings = { port: port - portsOf({ port: 0 }).storage };
  const path = mkdtempSync(join(tmpdir(), "conun-trusted-"));
  const deployment = { ...administrator.deployment, members: ZeroAddress };
  const genesis = { closed: true, deployment, founders: [{ account: administrator.address }] };
  const access = new Access({
    folder: { path, keys: newKeys(), genesis, settings },
    roster: { seats: [] },
    ask: (method, ...params) => node.request(method, ...params),
    newest: async () => ({ head: Number(await node.request("eth_blockNumber")), deployment }),
  });
  const gate = new Gate(access);
  const disk = new DiskBudget(newReceipts({ current: undefined }));
  // With the slash, a simulated chain is asked through a socket. The gateway needs a real response stream.
  const geth = new GethCalls(
    `${node.url}/`,
    disk,
    () => true,
    () => 1,
  );
  const chain = {
    head: () => ({ number: access.ledger.state.next - 1 }),
    delayedTime() {},
    isCaughtUp: async () => true,
  };
  const serve = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    // All clients share one address, so each request gets an allowance of its own.
    using usage = new Meter().open("127.0.0.1");
    liftInvitation(request);
    const caller = await gate.admit(request, response, new URL(request.url, node.url), usage);
    if (caller !== undefined) await answerRpc(request, response, { chain, geth, usage, caller, load: 0 });
  };
  server.on("request", (request, response) => {
    serve(request, response).catch(() => response.destroy());
  });

  const url = `http://127.0.0.1:${port}`;
  return {
    url,
    directory: async () => (await realFetch(invitationAt(url) + DIRECTORY_PATH)).json(),
    async answer(body) {
      const headers = { "content-type": "application/json", ...PROTOCOL_HEADERS };
      return (await outsideProcesses(() => realFetch(invitedRpc(url), { method: "POST", headers, body }))).text();
    },
    async adoptPool(pool) {
      const { name, manager } = await findPool(administrator, { pool });
      await sendRecord(administrator, { kind: "pool", pool: name, manager: manager.toLowerCase() });
    },
    async stop() {
      gate.stop();
      disk.stop();
      server.close().closeAllConnections();
      // A read that is under way may still save the ledger.
      await access.sync();
      rmSync(path, { recursive: true, force: true });
    },
  };
}
