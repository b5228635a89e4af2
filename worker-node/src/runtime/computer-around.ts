import { Component } from "../component.ts";
import type { BatchWork, Computed, Computes, Run } from "./computer.ts";

/** Runs batches on another computer, and does something of its own about it. */
export abstract class ComputerAround<Parts extends { readonly computer: Computes }>
  extends Component<Parts>
  implements Computes
{
  get running(): number {
    return this.parts.computer.running;
  }

  get cores(): number {
    return this.parts.computer.cores;
  }

  get fallbackCores(): number | undefined {
    return this.parts.computer.fallbackCores;
  }

  sampled(work: BatchWork): void {
    this.parts.computer.sampled?.(work);
  }

  abstract run(run: Run): Promise<Computed>;
}
