import type { IncomingMessage, ServerResponse } from "node:http";
import { LOAD_METHOD, PROTOCOL_HEADER } from "@conun/sdk/internal";
import { RELAY_METHOD } from "@conun/sdk/protocol";
import type { Standing } from "../access/access.ts";
import type { ComputeQuota } from "../access/compute-quota.ts";
import type { Chain } from "../member/chain.ts";
import { type Call, CODES, type Id, Refusal, refused } from "./calls.ts";
import { type GethCalls, itemsOf, joined } from "./geth-calls.ts";
import { readBody, refuse, sendJson } from "./http.ts";
import { LIMITS } from "./limits.ts";
import { RELAY_POINTS, type Relay } from "./relay.ts";
import { type Plan, planOf, type Queued, type Step } from "./steps.ts";
import type { Usage } from "./usage.ts";

export interface RpcParts {
  /** Undefined while it is started again. */
  readonly chain: Pick<Chain, "delayedTime" | "head" | "isCaughtUp"> | undefined;
  readonly geth: GethCalls;
  readonly relay: Pick<Relay, "answer">;
  readonly usage: Usage;
  readonly quota: ComputeQuota | undefined;
  readonly caller: Standing;
  /** See `DiskBudget.load`. */
  readonly load: number;
}

type Problem = readonly [status: number, code: number, message: string];

/** Answers JSON-RPC. Where it cannot, that is a 503: clients ask another member then. Throws if the request breaks off. */
export async function answerRpc(request: IncomingMessage, response: ServerResponse, parts: RpcParts): Promise<void> {
  const { chain, geth, relay, usage, quota, caller } = parts;
  const body = await readBody(request, LIMITS.requestBytes, usage);
  if (body === undefined)
    return refuse(response, 413, CODES.limit, `the request is limited to ${LIMITS.requestBytes} bytes`);
  if (chain === undefined || !(await chain.isCaughtUp())) {
    const why = chain === undefined ? "its chain is started again" : "it catches up with the chain";
    return refuse(response, 503, CODES.down, `this validator is temporarily unavailable: ${why}`);
  }
  const plan = parse(body, chain.head().number, chain.delayedTime());
  if (!("steps" in plan)) return refuse(response, ...plan);
  usage.spend(plan.points);

  const deadline = performance.now() + LIMITS.seconds * 1000;
  const protocol = request.headers[PROTOCOL_HEADER];
  const relaying = plan.relayed.map(({ id, json }) => {
    // Checked for each, or one batch could start a thousand simulations at once.
    if (usage.wait() > 0) return refused(id, CODES.limit, "too many requests");
    const call = JSON.parse(json) as Call;
    if (call.method === LOAD_METHOD) return { jsonrpc: "2.0", id, result: parts.load };
    usage.spend(RELAY_POINTS);
    if (call.method === RELAY_METHOD) return relay.answer(call, usage.client);
    return Promise.resolve(quota?.answer(call, caller, protocol) ?? {}).then(
      (result) => ({ jsonrpc: "2.0", id, result }),
      (error: unknown) => refusalOf(id, error),
    );
  });
  const { steps, denied } = await withinQuota(plan.steps, parts, protocol);
  const own = itemsOf([...plan.refused, ...denied, ...(await Promise.all(relaying))]);
  let answers: Buffer[];
  try {
    answers = await geth.answer(steps, { usage, isOver: () => response.closed || performance.now() > deadline });
  } catch {
    // No 503: a transaction may have reached the pool.
    return refuse(response, 504, CODES.down, "this validator's chain gave an invalid response, or none in time");
  }
  const items = own.length === 0 ? answers : [...answers, own];
  sendJson(response, 200, plan.isBatch ? joined("[", items, "]") : (items[0] as Buffer));
}

const refusalOf = (id: Id, error: unknown) =>
  error instanceof Refusal
    ? refused(id, error.code, error.message)
    : refused(id, CODES.down, "this validator's quota records are temporarily unavailable");

/** The steps without the transactions that the caller's invitation does not allow. */
async function withinQuota(planned: readonly Step[], { quota, caller }: RpcParts, protocol: unknown) {
  const [steps, denied]: [Step[], ReturnType<typeof refused>[]] = [[], []];
  for (const step of planned) {
    const calls: Queued[] = [];
    for (const call of step.calls) {
      try {
        if (step.kind === "send") await quota?.admit((JSON.parse(call.json) as Call).params[0], caller, protocol);
        calls.push(call);
      } catch (error) {
        denied.push(refusalOf(call.id, error));
      }
    }
    if (calls.length > 0) steps.push({ ...step, calls });
  }
  return { steps, denied };
}

function parse(body: Buffer, head: number, time: number | undefined): (Plan & { readonly isBatch: boolean }) | Problem {
  try {
    const asked: unknown = JSON.parse(body.toString());
    const isBatch = Array.isArray(asked);
    const list: readonly unknown[] = isBatch ? asked : [asked];
    if (list.length === 0) return [400, CODES.request, "the batch is empty"];
    if (list.length > LIMITS.batch) return [413, CODES.limit, `a batch is limited to ${LIMITS.batch} calls`];
    return { ...planOf(list, head, time), isBatch };
  } catch (error) {
    return [400, CODES.parse, `the request is ${error instanceof RangeError ? "nested too deeply" : "not JSON"}`];
  }
}
