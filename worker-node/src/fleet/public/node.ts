import type { Address } from "@conun/sdk";
import type { Task } from "../../runtime/execute.ts";
import type { Timed } from "../dispatcher.ts";

/** A stranger's machine for as long as it is connected. Only its address and client are verified. */
export interface PublicNode {
  /** Its identity and payout address, with a checksum. */
  readonly address: Address;
  /** The IPv4 address or IPv6 /64 from which it connects. */
  readonly client: string;
  /** Tasks that it runs at a time; 0 while it is paused. */
  readonly cores: number;
  /** The most memory that one task may have. */
  readonly memoryBytes: number;
  /** Rejects if the node fails, hands the task back or leaves, and at once when the signal fires. */
  run(task: Task, program: Uint8Array, signal: AbortSignal): Promise<Timed>;
}

/** What the public port tells the scheduler. */
export interface NodeRegistry {
  /** A node has joined, or its free cores have changed. */
  changed(node: PublicNode): void;
  left(node: PublicNode): void;
}
