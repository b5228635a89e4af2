import { steadyNow } from "@conun/sdk/internal";
import { Component } from "../../component.ts";
import { isDiskFull } from "../../store/disk-probe.ts";
import type { Service, Shared } from "../service.ts";

const PROBE_MS = 10_000;

/** Notices a full disk, so that the worker's reports can say so. Its turn is the first, because others may fail on that disk. */
export class DiskWatch extends Component<Pick<Shared, "dataDir">> implements Service {
  isFull = false;
  #probeAt = 0;

  async round(): Promise<void> {
    if (steadyNow() < this.#probeAt) return;
    this.#probeAt = steadyNow() + PROBE_MS;
    this.isFull = (await isDiskFull(this.parts.dataDir)) === true;
  }
}
