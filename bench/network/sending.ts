import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { conunTokenAbi } from "@conun/contracts";
import { hexlify, Interface, parseUnits, Wallet } from "ethers";
import { median, round } from "../lib/figures.ts";
import type { Row } from "../lib/report.ts";
import { type Host, type Members, poll } from "./members.ts";

const SAMPLES = 21;
/** Transfers of each member's account, and of one request. */
const [EACH, BATCH] = [1_500, 50];
/** Between requests for the last receipt. They take processor time from the validators, and the delay counts as theirs. */
const POLL_MS = 200;
const TOKEN = new Interface(conunTokenAbi);

/** So many transfers of CON from a member's account, each to somebody new, signed. */
async function signed({ folder, ask }: Host, count: number): Promise<string[]> {
  const { token: to, chainId } = folder.genesis.deployment;
  const wallet = new Wallet(folder.keys.account);
  const first = Number(await ask("eth_getTransactionCount", wallet.address, "latest"));
  const fees = { maxPriorityFeePerGas: parseUnits("0.001", "gwei"), maxFeePerGas: parseUnits("1", "gwei") };
  return Promise.all(
    Array.from({ length: count }, (_, index) => {
      const data = TOKEN.encodeFunctionData("transfer", [hexlify(randomBytes(20)), 1]);
      return wallet.signTransaction({ type: 2, chainId, to, data, nonce: first + index, gasLimit: 70_000, ...fees });
    }),
  );
}

/** From sending a transaction to one member until another has it in a final block, at moments drawn by chance. */
export async function final({ hosts: [sender, reader], context: { signal } }: Members): Promise<Row[]> {
  const times: number[] = [];
  for (const transaction of await signed(sender, SAMPLES)) {
    await sleep(Math.random() * 1_000);
    const began = performance.now();
    const hash = await sender.ask("eth_sendRawTransaction", transaction);
    await poll(20, () => reader.ask("eth_getTransactionReceipt", hash), signal);
    times.push(performance.now() - began);
  }
  const note = `median of ${SAMPLES}; the slowest took ${Math.round(Math.max(...times))}`;
  return [{ name: "final_ms", value: Math.round(median(times)), unit: "ms", goal: 1_500, note }];
}

/** Each member is sent transfers as fast as it takes them; until the last is final. */
export async function transfers({ hosts, context: { signal } }: Members): Promise<Row[]> {
  const all = await Promise.all(hosts.map((host) => signed(host, EACH)));
  const began = performance.now();
  await Promise.all(
    hosts.map(async (host, index) => {
      let last: unknown;
      for (let from = 0; from < EACH; from += BATCH) {
        const part = all[index]?.slice(from, from + BATCH) ?? [];
        const calls = part.map((one, id) => ({ jsonrpc: "2.0", id, method: "eth_sendRawTransaction", params: [one] }));
        const request = { method: "POST", headers: { "content-type": "application/json" }, signal };
        const response = await fetch(`${host.url}/rpc`, { ...request, body: JSON.stringify(calls) });
        const answers = (await response.json()) as { result?: string }[];
        const refused = answers.find(({ result }) => result === undefined);
        if (refused !== undefined) throw new Error(`a transfer was refused: ${JSON.stringify(refused)}`);
        last = answers.at(-1)?.result;
      }
      await poll(POLL_MS, () => host.ask("eth_getTransactionReceipt", last), signal);
    }),
  );
  const count = EACH * hosts.length;
  const value = round(count / ((performance.now() - began) / 1000));
  return [{ name: "transfers_s", value, unit: "a second", goal: 500, note: `${count} of CON, to new accounts` }];
}
