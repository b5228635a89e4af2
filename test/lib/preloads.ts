// Modules that Node loads before one of today's commands.

/** At the lowest priority, tasks starve beside other tests, while every process that waits for them keeps polling. */
const USUAL_PRIORITY = `
import { syncBuiltinESMExports } from "node:module";
import os from "node:os";
os.setPriority = () => {};
syncBuiltinESMExports();`;

/**
 * geth has the real time. It refuses a validator's token unless its `iat` claim has that too. It also dates its pending block
 * by the real time, at which every recorded deadline has passed, so transactions are simulated on the latest block instead.
 */
const shiftedClock = (offsetMs: number): string => `
const { now } = Date;
Date.now = () => now() + ${offsetMs};
const forGeth = (value) => {
  if (value?.iat) return { iat: Math.floor(now() / 1000) };
  if (value?.[0]?.jsonrpc) return value.map(forGeth);
  if (value?.method !== "eth_call" && value?.method !== "eth_estimateGas") return value;
  return { ...value, params: value.params.map((one) => (one === "pending" ? "latest" : one)) };
};
const { stringify } = JSON;
JSON.stringify = (value, ...more) => stringify(forGeth(value), ...more);`;

/**
 * The environment of a command whose tasks run at the usual priority.
 *
 * @param time Unix seconds at which its `Date.now` starts; today's date if left out.
 */
export function preloads(time?: number): { readonly NODE_OPTIONS: string } {
  const source = USUAL_PRIORITY + (time === undefined ? "" : shiftedClock(time * 1000 - Date.now()));
  return { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(source)}` };
}
