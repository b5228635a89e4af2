// Hostile clients of the benchmark's own validator, each at a loopback address of its own. This is a process of its own,
// so that it does not delay the workers. It prints a line when the load has begun, and its counts when it is ended.
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { Agent } from "node:http";
import { connect } from "node:net";
import { finished } from "node:stream/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { openFolder, urlOf } from "@conun/network-node/internal";
import { encodeOutputsBundle, httpStorage } from "@conun/sdk/storage";
import { Wallet, ZeroHash } from "ethers";
import { portsOf } from "../../network-node/src/folder/settings.ts";
import { ask, bulky, call, LOG_A_MIB, LOOP, send, sign } from "../../network-node/test/lib/load.ts";

const MIB = 2 ** 20;
/** Between two requests of one connection, as over a network. */
const ROUND_TRIP_MS = 100;

const [path = "", ...keys] = process.argv.slice(2);
const { settings, genesis } = await openFolder(path);
const { chainId, market } = genesis.deployment;
const url = urlOf(settings);
const [gapped, bulk, logging] = keys.map((key) => new Wallet(key)) as [Wallet, Wallet, Wallet];
const agent = new Agent({ keepAlive: true });
const counts: Record<string, Record<string, number>> = {};
let addresses = 1;

/** Repeats something on several connections from a new address, and counts its outcomes. */
function repeat(name: string, connections: number, act: (from: string) => Promise<unknown>, ms = ROUND_TRIP_MS): void {
  const from = `127.0.0.${++addresses}`;
  const outcomes: Record<string, number> = {};
  counts[name] = outcomes;
  const loop = async (): Promise<never> => {
    for (; ; await sleep(ms)) {
      const outcome = String(await act(from).catch((error: NodeJS.ErrnoException) => error.code ?? error.message));
      outcomes[outcome] = (outcomes[outcome] ?? 0) + 1;
    }
  };
  for (let count = 0; count < connections; count++) void loop();
}

const requesting = (route: string, body?: unknown, more = {}) => {
  const text = body === undefined ? undefined : JSON.stringify(body);
  return async (from: string): Promise<unknown> => {
    const response = await send(url + route, text, { from, agent, ...more });
    await finished(response.resume());
    return response.statusCode;
  };
};

/** Sends one transaction after another; one that is refused is sent again. */
function transacting(wallet: Wallet, nonce: number, fields: () => object): (from: string) => Promise<string> {
  let raw: string | undefined;
  return async (from) => {
    raw ??= await sign(wallet, chainId, nonce++, fields());
    const { error } = await ask(`${url}/rpc`, call("eth_sendRawTransaction", raw), { from, agent });
    if (error === undefined) raw = undefined;
    return error?.message.slice(0, 24) ?? "accepted";
  };
}

const knocking = (port: number) => async (from: string) => {
  const socket = connect({ port, host: "127.0.0.1", localAddress: from });
  await once(socket.end(randomBytes(2 ** 16)).resume(), "close");
  return "closed";
};

// Both repeat one block, so they take almost no disk.
const storage = httpStorage({ url: `${url}/storage` });
const file = await storage.put(new Uint8Array(600 * MIB));
const result = { kind: "halted", code: 0, steps: 1n, output: new Uint8Array(256 * MIB) } as const;
const bundle = await storage.put(encodeOutputsBundle({ firstTask: 0, results: [result] }));

repeat("log text", 2, requesting("/rpc", { ...call("eth_getBalance"), id: "CONSENSUS FAILURE" }));
repeat(
  "unread downloads",
  1,
  async (from) =>
    (await send(`${url}/storage/ipfs/${file.cid}`, undefined, { from })).on("error", () => undefined).statusCode,
);
repeat("downloads", 2, requesting(`/storage/ipfs/${file.cid}`));
repeat(
  "receipts",
  2,
  requesting(`/storage/v0/receipts/${ZeroHash}/0/${bundle.cid}`, { chainId, market }, { method: "PUT" }),
);
repeat("unminable transactions", 1, transacting(gapped, 1, bulky));
repeat("endless calls", 32, requesting("/rpc", call("eth_call", { data: LOOP })));
repeat("batches of endless calls", 4, requesting("/rpc", Array(1_000).fill(call("eth_call", { data: LOOP }))));
repeat("log queries", 4, requesting("/rpc", call("eth_getLogs", { fromBlock: "0x0" })));
const nested = "jobs(first: $n) { batches(first: $n) { assignments(first: 10) { id } } }";
repeat("index queries", 8, requesting("/index", { query: `query ($n: Int) { ${nested} }`, variables: { n: 1_000 } }));
repeat("calldata", 1, transacting(bulk, 0, bulky));
repeat(
  "events",
  1,
  transacting(logging, 0, () => ({ to: null, data: LOG_A_MIB, gasLimit: 11_000_000 })),
);
repeat("blobs", 1, requesting("/rpc", call("eth_sendRawTransaction", `0x03${"00".repeat(2 ** 17)}`)));
repeat("geth's peer port", 4, knocking(portsOf(settings).execution));
repeat("CometBFT's peer port", 4, knocking(portsOf(settings).consensus));

process.stdout.write("begun\n");
await once(process, "SIGTERM");
process.stdout.write(`${JSON.stringify(counts)}\n`, () => process.exit());
