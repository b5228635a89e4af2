import type { LoggedEvent } from "@conun/sdk/internal";
import { chronicle } from "./history.ts";

const log = async (signal: AbortSignal) => (await chronicle().chain()).log(signal);

/** The latest events of all contracts, in order; for where no subgraph answers. They reach back to {@link chainLogStart}. */
export const chainLog = async (signal: AbortSignal): Promise<readonly LoggedEvent[]> => (await log(signal)).events;

/** Unix seconds from which on {@link chainLog} knows everything; undefined: from the very beginning. */
export const chainLogStart = async (signal: AbortSignal): Promise<number | undefined> => (await log(signal)).since;
