import { type IncomingMessage, type ServerResponse, request as send } from "node:http";
import { RELAY_METHOD } from "@conun/sdk/protocol";
import type { Chain } from "../member/chain.ts";
import { admit, CODES, pointsOf, refused } from "./calls.ts";
import { agent } from "./forward.ts";
import { readBody, sendJson } from "./http.ts";
import { LIMITS } from "./limits.ts";
import type { Relay } from "./relay.ts";

export interface RpcParts {
  /** Undefined while it is started again. */
  readonly chain: Pick<Chain, "head" | "isCaughtUp"> | undefined;
  /** Where geth listens. */
  readonly port: number;
  readonly relay: Pick<Relay, "answer">;
  /** Takes points from the client's allowance. */
  readonly spend: (points: number) => void;
}

/** Ends a request with an error that is about all of it. */
export const refuse = (response: ServerResponse, status: number, code: number, message: string): void =>
  sendJson(response, status, JSON.stringify(refused(null, code, message)));

/** Answers JSON-RPC. Where it cannot, that is a 503: clients ask another member then. Throws if the request breaks off. */
export async function answerRpc(request: IncomingMessage, response: ServerResponse, parts: RpcParts): Promise<void> {
  const { chain, port, relay, spend } = parts;
  const body = await readBody(request, LIMITS.requestBytes);
  spend((body?.length ?? LIMITS.requestBytes) / LIMITS.bytesPerPoint);
  if (body === undefined)
    return refuse(response, 413, CODES.limit, `the request is limited to ${LIMITS.requestBytes} bytes`);
  if (chain === undefined || !(await chain.isCaughtUp())) {
    const why = chain === undefined ? "its chain is started again" : "it catches up with the chain";
    return refuse(response, 503, CODES.down, `this validator is temporarily unavailable: ${why}`);
  }
  const asked = parsed(body);
  if (asked === undefined) return refuse(response, 400, CODES.parse, "the request is not JSON");
  const isBatch = Array.isArray(asked);
  const list: readonly unknown[] = isBatch ? asked : [asked];
  if (list.length === 0) return refuse(response, 400, CODES.request, "the batch is empty");
  if (list.length > LIMITS.batch)
    return refuse(response, 413, CODES.limit, `a batch is limited to ${LIMITS.batch} calls`);
  const head = chain.head().number;
  const judged = list.map((one) => admit(one, head));
  spend(judged.reduce((sum, one) => sum + pointsOf(one), 0));
  const calls = judged.filter((one) => "method" in one).filter(({ method }) => method !== RELAY_METHOD);
  const relayed = judged.filter((one) => "method" in one).filter(({ method }) => method === RELAY_METHOD);
  const own = [
    ...judged.filter((one) => "error" in one),
    ...(await Promise.all(relayed.map((one) => relay.answer(one)))),
  ];
  const asAsked = (all: readonly unknown[]): string => JSON.stringify(isBatch ? all : all[0]);
  if (calls.length === 0) return sendJson(response, 200, asAsked(own));

  const question = asAsked(calls);
  let answer: Buffer | undefined;
  try {
    answer = await askGeth(port, question, response);
  } catch {
    // No 503: a transaction may have reached the pool.
    return refuse(response, 504, CODES.down, "this validator's chain gave an invalid response, or none in time");
  }
  spend((answer?.length ?? LIMITS.answerBytes) / LIMITS.bytesPerPoint);
  if (answer === undefined) {
    const message = `the response size is limited to ${LIMITS.answerBytes} bytes`;
    return sendJson(response, 200, asAsked([...calls.map(({ id }) => refused(id, CODES.limit, message)), ...own]));
  }
  sendJson(response, 200, own.length === 0 ? answer : asAsked([parsed(answer), own].flat()));
}

function parsed(body: Buffer): unknown {
  try {
    return JSON.parse(body.toString());
  } catch {
    return undefined;
  }
}

/** Its answer as it is; undefined if that is too large. geth stops working on it when the client goes away. */
function askGeth(port: number, body: string, client: ServerResponse): Promise<Buffer | undefined> {
  const headers = { "content-type": "application/json", "content-length": Buffer.byteLength(body) };
  return new Promise((resolve, reject) => {
    const options = { host: "127.0.0.1", port, method: "POST", headers, agent, timeout: LIMITS.seconds * 1000 };
    const onward = send(options, (answer) => {
      if (answer.statusCode === 200) resolve(readBody(answer, LIMITS.answerBytes));
      else onward.destroy(new Error(`HTTP status ${answer.statusCode}`));
    });
    // One that is over has given its connection back, and is not touched by this.
    client.once("close", () => onward.destroy());
    onward.once("timeout", () => onward.destroy(new Error("too slow")));
    onward.on("error", reject).end(body);
  });
}
