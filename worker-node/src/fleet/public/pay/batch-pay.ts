import type { Address, JobSpec } from "@conun/sdk";
import { max, min, sum } from "@conun/sdk/internal";
import { taskPay } from "../../../strategy/price.ts";
import { stepsOf } from "../../trust-policy.ts";
import type { NodeShare } from "./store.ts";

/** A result that the market has paid. */
export interface PaidResult {
  readonly spec: JobSpec;
  readonly tasks: number;
  readonly steps: bigint;
  readonly stepPrice: bigint;
  readonly providerFee: number;
  /** Wei of CON that its transactions cost the coordinator. */
  readonly gas: bigint;
}

/** A task's outcome, and the one or two nodes that gave it. */
interface Answered {
  readonly outcome: { readonly steps: bigint };
  readonly nodes: readonly Address[];
}

/** One share for each node. @param pay Wei that a task of so many steps is expected to bring. */
export function sharesOf(tasks: readonly Answered[], pay: (steps: bigint) => bigint): NodeShare[] {
  const byNode = Map.groupBy(
    tasks.flatMap((task) => task.nodes.map((node) => ({ ...task, node }))),
    ({ node }) => node,
  );
  return [...byNode].map(([node, own]) => {
    const shared = own.filter(({ nodes }) => nodes.length > 1);
    return {
      node,
      tasks: own.length,
      steps: stepsOf(own),
      pay: sum(own.map(({ nodes, outcome }) => pay(outcome.steps) / BigInt(nodes.length))),
      ...(shared.length > 0 && { shared: { tasks: shared.length, steps: stepsOf(shared) } }),
    };
  });
}

/** Takes one task of average size from a share. Tasks with their whole pay go first. */
export function splitOff(share: NodeShare): { readonly one: NodeShare; readonly rest: NodeShare } {
  const { node, shared = { tasks: 0, steps: 0n } } = share;
  const whole = share.tasks - shared.tasks;
  const steps = whole > 0 ? (share.steps - shared.steps) / BigInt(whole) : shared.steps / BigInt(shared.tasks);
  const pay = (share.pay * (whole > 0 ? 2n : 1n)) / BigInt(2 * whole + shared.tasks);
  const one = { node, tasks: 1, steps, pay };
  const rest = { ...share, tasks: share.tasks - 1, steps: share.steps - steps, pay: share.pay - pay };
  if (whole > 0) return { one, rest };
  return {
    one: { ...one, shared: { tasks: 1, steps } },
    rest: { ...rest, shared: { tasks: shared.tasks - 1, steps: shared.steps - steps } },
  };
}

/** Divides a result's pay by tasks and steps. Task fees reimburse gas, so that much of them stays with whoever paid it. */
export function dividePay(result: PaidResult, shares: readonly NodeShare[]): (share: NodeShare) => bigint {
  const { spec, stepPrice, providerFee, gas } = result;
  const payFor = ({ tasks, steps }: Pick<NodeShare, "tasks" | "steps">): bigint => {
    const fees = spec.taskFee * BigInt(tasks);
    const reimbursed = min(fees, (gas * BigInt(tasks)) / BigInt(result.tasks));
    return taskPay({ ...spec, taskFee: fees - reimbursed }, stepPrice, steps, providerFee);
  };
  const claimOf = (share: NodeShare): bigint => payFor(share) - (share.shared ? payFor(share.shared) / 2n : 0n);
  // Whatever the shares say, and however they are rounded, they get no more than the market has paid.
  const paid = payFor(result);
  const claimed = max(paid, sum(shares.map(claimOf)));
  return (share) => (claimed === 0n ? 0n : (claimOf(share) * paid) / claimed);
}
