import type { Member } from "@conun/network-node/internal";
import { SigningKey } from "ethers";
import { post, type Responses, Transcript } from "./transcript.ts";

/** Offset of the monitor's port from the validator's first port. */
const MONITOR_PORT = 9;
/** What depends on the machine, on timing or on the version of geth. */
const VOLATILE = /\.(alerts\[|engines\.|downloads$|result\b.)/;

const ETH_METHODS = `accounts blockNumber call chainId estimateGas feeHistory gasPrice getBalance getBlockByHash
  getBlockByNumber getBlockReceipts getBlockTransactionCountByHash getBlockTransactionCountByNumber getCode getLogs
  getProof getStorageAt getTransactionByBlockHashAndIndex getTransactionByBlockNumberAndIndex getTransactionByHash
  getTransactionCount getTransactionReceipt maxPriorityFeePerGas sendRawTransaction`.split(/\s+/);
/** Called without parameters: the error code tells a missing parameter from a missing method. */
const METHODS = [
  ...ETH_METHODS.map((name) => `eth_${name}`),
  "net_listening",
  "net_version",
  "web3_clientVersion",
  "conun_toCoins",
  "no_suchMethod",
];

const call = (method: string): object => ({ jsonrpc: "2.0", id: 1, method, params: [] });

/** Responses of a running validator's public port and of its monitor. */
export async function validatorResponses({ url, folder }: Member): Promise<Record<string, Responses>> {
  const front = new Transcript(url, VOLATILE);
  for (const path of [
    "/",
    "/status",
    "/networks.json",
    "/genesis.json",
    "/storage/healthz",
    "/rpc",
    "/index",
    "/nowhere",
  ]) {
    await front.ask(path);
  }
  await front.ask(`/keeper-key/${SigningKey.computePublicKey(folder.keys.account)}`, {}, "/keeper-key/KEY");
  await front.ask("/", post([call("eth_chainId")]));
  for (const method of METHODS) await front.ask("/rpc", post(call(method)), `/rpc ${method}`);

  const monitor = new Transcript(`http://127.0.0.1:${folder.settings.port + MONITOR_PORT}`, VOLATILE);
  for (const path of ["/metrics", "/status", "/nowhere"]) await monitor.ask(path);
  return { front: front.responses, monitor: monitor.responses };
}

/** Responses of a closed network's validator to a stranger, and to the user with this secret. */
export async function accessResponses(url: string, secret: string): Promise<Responses> {
  const front = new Transcript(url, VOLATILE);
  const chainId = post(call("eth_chainId"));
  for (const path of ["/status", "/storage/healthz", "/access/usage", "/access/directory"]) await front.ask(path);
  await front.ask("/rpc", chainId);
  const reports = ["/access/usage", "/access/usage?month=soon", "/access/uploads", "/access/directory"];
  for (const path of ["/status", "/storage/healthz", ...reports]) {
    await front.ask(`/invite/${secret}${path}`, {}, `/invite/SECRET${path}`);
  }
  await front.ask(`/invite/${secret}`, chainId, "/invite/SECRET");
  for (const method of ["conun_join", "conun_load"]) {
    await front.ask(`/invite/${secret}`, post(call(method)), `/invite/SECRET ${method}`);
  }
  await front.ask("/status", { headers: { authorization: `Bearer ${secret}` } }, "/status with the secret");
  return front.responses;
}
