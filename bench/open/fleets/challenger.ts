// The account with which forgers challenge their own coordinators. Its gas is not held against them.
import {
  type Address,
  type AssignmentRef,
  type Client,
  challenge,
  claimRefutation,
  getBalance,
  getRestingRewards,
  type Hex,
  isContractError,
  type JobSpec,
  pledgeRoot,
} from "@conun/sdk";
import { resultTree, type TaskResult, toHex } from "@conun/vm";
import { leafOf } from "../../../sdk/src/dispute/recompute.ts";
import { totalOf } from "../../../worker-node/src/fleet/public/pay/balance.ts";
import type { ChainLog } from "../../scale/chain-log.ts";

const rootOf = (task: number, result: TaskResult): Hex => toHex(resultTree([leafOf(task, result)]).root);

export class Challenger {
  challenges = 0;
  readonly #client: Client;
  readonly #forged = new Set<Hex>();
  /** True roots by forged ones. */
  readonly #truths = new Map<Hex, Hex>();
  readonly #pledged = new Set<AssignmentRef>();

  constructor(client: Client) {
    this.#client = client;
  }

  /** @param truth Given if the forgery is to be challenged. */
  expect(task: number, forgery: TaskResult, truth: TaskResult | undefined): void {
    const root = rootOf(task, forgery);
    this.#forged.add(root);
    if (truth !== undefined) this.#truths.set(root, rootOf(task, truth));
  }

  isForged(root: Hex): boolean {
    return this.#forged.has(root);
  }

  /** Challenges revealed forgeries, and claims the rewards of settled batches. A failure ends the process. */
  step(chain: ChainLog): void {
    const specs = new Map(chain.named("JobPosted").map(({ jobId, spec }) => [jobId, spec]));
    if (specs.values().some(({ batchSize }) => batchSize > 1)) throw new Error("forgers expect batches of one task");
    for (const { jobId, batch, slot, turn, resultRoot } of chain.named("ResultRevealed")) {
      const root = this.#truths.get(resultRoot);
      this.#truths.delete(resultRoot);
      if (root !== undefined) void this.#challenge({ jobId, batch, slot, turn }, specs.get(jobId) as JobSpec, root);
    }
    const settled = chain.named("BatchSettled");
    for (const ref of this.#pledged) {
      if (!settled.some(({ jobId, batch }) => jobId === ref.jobId && batch === ref.batch)) continue;
      this.#pledged.delete(ref);
      void claimRefutation(this.#client, ref);
    }
  }

  /** Wei of CON, paid or still in quarantine. */
  async rewards(): Promise<bigint> {
    const address = this.#client.address as Address;
    const resting = await getRestingRewards(this.#client, { accounts: [address] });
    return totalOf(resting) + (await getBalance(this.#client, { address }));
  }

  async #challenge(ref: AssignmentRef, spec: JobSpec, root: Hex): Promise<void> {
    const pledging = pledgeRoot(this.#client, { ...ref, root });
    try {
      await challenge(this.#client, { ...ref, spec, position: 0n });
      this.challenges++;
    } catch (error) {
      // The coordinator may have retracted the result first.
      if (!isContractError(error)) throw error;
    }
    await pledging;
    this.#pledged.add(ref);
  }
}
