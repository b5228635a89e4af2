// How a task reaches a public node. A node cannot tell a check from a task, because both take this way.
import { steadyNow } from "@conun/sdk/internal";
import type { Task } from "../../runtime/execute.ts";
import { within } from "../../within.ts";
import type { Timed } from "../dispatcher.ts";
import type { Opinion } from "./answer-checker.ts";
import { checkerMs, deadlineMs, type PublicRun } from "./check-rules.ts";
import type { PublicNode } from "./node.ts";
import type { Lease, NodePool } from "./node-pool.ts";

export interface AskingParts {
  readonly nodes: NodePool;
  /** Unpredictable numbers from 0 to 1. */
  readonly draw: () => number;
  /** A node's core has become free. */
  readonly onFree: () => void;
  /** The worker's. */
  readonly signal: AbortSignal;
}

interface Question {
  readonly task: Task;
  readonly run: PublicRun;
}

interface Check extends Question {
  /** Wei that a wrong answer can cost. */
  readonly stake: bigint;
  /** How much of the claim's time has passed. */
  readonly ageMs: number;
  /** Whether a node has a known tie to the answer that is to be checked. */
  readonly isTied: (node: PublicNode) => boolean;
}

export const isLate = (tookMs: number, limitMs: number): boolean => tookMs >= limitMs / 2;

/** Runs a task on a leased core, and releases that. @returns The seconds as the coordinator has measured them. */
export async function askNode(
  { slots }: NodePool,
  lease: Lease,
  { limitMs, run, task }: Question & { readonly limitMs: number },
  signal: AbortSignal,
): Promise<Timed> {
  const { node } = lease;
  const began = steadyNow();
  try {
    const { outcome } = await within(limitMs, signal, (limited) => node.run(task, run.work.program, limited));
    return { outcome, seconds: (steadyNow() - began) / 1000 };
  } catch (error) {
    const tookMs = steadyNow() - began;
    if (!signal.aborted) slots.failed(node, isLate(tookMs, limitMs) ? tookMs : 0);
    throw error;
  } finally {
    lease.release();
  }
}

/** Draws a node that computes a task again. Undefined if none is drawn, or it does not answer in time. */
export async function askChecker(
  { draw, nodes, onFree, signal }: AskingParts,
  { ageMs, isTied, run, stake, task }: Check,
): Promise<Opinion | undefined> {
  const limitMs = checkerMs(task, run, ageMs);
  const node = limitMs > 0 ? nodes.drawFor({ spec: run.work.job.spec, stake }, isTied).pick(draw()) : undefined;
  if (node === undefined) return undefined;
  const ask = async (limited: AbortSignal): Promise<Opinion> => {
    const lease = await nodes.leaseDrawn(node, limitMs, limited);
    const question = { task, run, limitMs: deadlineMs(task, run) };
    const { outcome } = await askNode(nodes, lease, question, limited).finally(onFree);
    return { node, outcome };
  };
  return within(limitMs, signal, ask).catch(() => undefined);
}
