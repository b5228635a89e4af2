import { fetchStatement, type NodeRecord } from "../fleet/public/node-record.ts";
import { type Check, fail, ok, warn } from "./check.ts";

const NAME = "coordinator";

/** For a public node: whether its coordinator answers, accepts it and can pay. */
export function coordinatorCheck({ address, terms: { url } }: NodeRecord, signal: AbortSignal): Check {
  return {
    name: NAME,
    run: async () => {
      const { excluded, isPayoutBlocked } = await fetchStatement(url, address, signal);
      if (excluded !== undefined) {
        const todo = `See the evidence in conun-worker earnings, test this machine's memory, then ask the operator to readmit ${address}.`;
        return [fail(NAME, `${url} has excluded this node: ${excluded}`, todo)];
      }
      if (isPayoutBlocked) return [warn(NAME, `${url} cannot pay at present`, "Tell its operator, or join another.")];
      return [ok(NAME, `${url} answers, and can pay`)];
    },
  };
}
