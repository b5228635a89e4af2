// Like index.ts, for the machines and the queue of a network. It runs in browsers.

export type * from "../status/types.ts";
