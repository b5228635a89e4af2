/** The account with which this browser posts a user's retries. The user's own key stays on their computer. */
import type { Conun } from "@conun/sdk";
import type { JobReport } from "@conun/sdk/internal/status";
import { createStore, get, set } from "idb-keyval";
import { decrypt, type Encrypted, encrypt } from "../browser/cipher.ts";
import { remembered } from "../browser/remembered.ts";
import { isUnderWay } from "../core/lab-job.ts";
import { connect } from "./conun.ts";
import { network } from "./network.ts";

const keys = createStore("conun-retry", "keys");
const releasing = new Set<string>();

const keptFor = (user: string): string => `retry-key ${network().chainId} ${user}`;

/** Runs an action with the account, which is made at its first use. Its jobs count against the invitation's quota. */
export async function asBrowser<T>(user: string, action: (conun: Conun) => Promise<T>): Promise<T> {
  const { Wallet } = await import("./ethers.ts");
  const name = keptFor(user);
  const stored = await get<Encrypted>(name, keys);
  // Earlier releases kept the key in plain text, after its address.
  const key = stored === undefined ? remembered.get(name)?.split(" ")[1] : await decrypt(stored);
  const wallet = key === undefined ? Wallet.createRandom() : new Wallet(key);
  if (stored === undefined) await set(name, await encrypt(wallet.privateKey), keys);
  remembered.set(name, wallet.address.toLowerCase());
  const conun = await connect(network(), wallet);
  return action(conun).finally(() => conun.close());
}

export const isFromThisBrowser = ({ user, jobs: [{ spec }] }: JobReport): boolean =>
  remembered.get(keptFor(user))?.startsWith(spec.requester.toLowerCase()) === true;

/** Closes a retry of this browser once it has ended, which returns its unused quota. A failure is tried again at the next call. */
export async function releaseRetry(report: JobReport): Promise<void> {
  const [{ jobId, closed, postedBlock }] = report.jobs;
  if (closed || isUnderWay(report.tally) || !isFromThisBrowser(report) || releasing.has(jobId)) return;
  releasing.add(jobId);
  const leave = async (conun: Conun): Promise<void> => (await conun.attach(jobId, { fromBlock: postedBlock })).leave();
  await asBrowser(report.user, leave).catch(() => releasing.delete(jobId));
}
