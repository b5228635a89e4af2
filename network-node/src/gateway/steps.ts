import { admit, atTime, blocksOf, type Call, type Id, isCostly, OWN_METHODS, pointsOf, type Refused } from "./calls.ts";
import { type Terms, termsOf } from "./transaction-terms.ts";

/** A call that waits for its turn. It is kept as text, because parsed JSON can be many times larger. */
export interface Queued {
  readonly id: Id;
  readonly json: string;
  /** Of a transaction. */
  readonly terms?: Terms;
  /** Of a log query. */
  readonly blocks?: ReturnType<typeof blocksOf>;
}

/** Calls that go to geth in one request. */
export interface Step {
  readonly kind: "simple" | "costly" | "send" | "price";
  readonly calls: Queued[];
}

/** A request, divided by who answers its calls. */
export interface Plan {
  readonly steps: readonly Step[];
  readonly relayed: readonly Queued[];
  readonly refused: readonly Refused[];
  readonly points: number;
}

/** Calls in one step, so that a batch cannot keep its turn for long. */
const STEP_CALLS = { simple: 100, send: 100, price: 100, costly: 1 } as const;

function kindOf(call: Call): Step["kind"] {
  if (call.method === "eth_sendRawTransaction") return "send";
  if (call.method === "eth_gasPrice" || call.method === "eth_maxPriorityFeePerGas") return "price";
  return isCostly(call) ? "costly" : "simple";
}

/**
 * @param head Number of the newest block.
 * @param time Of the next block, if the chain is behind this machine's clock.
 * @throws RangeError for parameters that are nested too deeply.
 */
export function planOf(list: readonly unknown[], head: number, time?: number): Plan {
  const plan = { steps: [] as Step[], relayed: [] as Queued[], refused: [] as Refused[], points: 0 };
  for (const value of list) {
    const call = admit(value, head);
    plan.points += pointsOf(call);
    if ("error" in call) {
      plan.refused.push(call);
      continue;
    }
    const kind = kindOf(call);
    const [raw] = call.params;
    const terms = kind === "send" ? { terms: termsOf(typeof raw === "string" ? raw : "") } : {};
    const blocks = call.method === "eth_getLogs" ? { blocks: blocksOf(raw, head) } : {};
    const json = JSON.stringify(time === undefined ? call : atTime(call, time));
    const queued = { id: call.id, json, ...terms, ...blocks };
    const last = plan.steps.at(-1);
    if (OWN_METHODS.includes(call.method)) plan.relayed.push(queued);
    else if (last?.kind === kind && last.calls.length < STEP_CALLS[kind]) last.calls.push(queued);
    else plan.steps.push({ kind, calls: [queued] });
  }
  return plan;
}
