import type { Client } from "../../client/client.ts";
import type { RunApart } from "./long-run.ts";

/** How a client's long tasks are measured beside its thread; the Node entry has a way. */
export const apartOf: WeakMap<Client, RunApart> = new WeakMap();
