/** The account with which this browser posts a user's retries. The user's own key stays on their computer. */
import type { Conun } from "@conun/sdk";
import type { JobReport } from "@conun/sdk/internal/status";
import { remembered } from "../browser/remembered.ts";
import { isUnderWay } from "../core/lab-job.ts";
import { connect } from "./conun.ts";
import { network } from "./network.ts";

const releasing = new Set<string>();

const keptFor = (user: string): string => `retry-key ${network().chainId} ${user}`;

/** Runs an action with the account, which is made at its first use. Its jobs count against the invitation's quota. */
export async function asBrowser<T>(user: string, action: (conun: Conun) => Promise<T>): Promise<T> {
  const { Wallet } = await import("./ethers.ts");
  const [, key] = remembered.get(keptFor(user))?.split(" ") ?? [];
  const wallet = key === undefined ? Wallet.createRandom() : new Wallet(key);
  remembered.set(keptFor(user), `${wallet.address.toLowerCase()} ${wallet.privateKey}`);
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
