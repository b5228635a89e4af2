import type { IncomingMessage, ServerResponse } from "node:http";
import { CODES } from "./calls.ts";
import { passOn, post } from "./forward.ts";
import { readBody, refuse } from "./http.ts";
import { LIMITS } from "./limits.ts";
import type { Scheduler } from "./scheduler.ts";
import { LimitError, type Usage } from "./usage.ts";

export interface IndexParts {
  /** Of the GraphQL server; undefined while none runs. */
  readonly address: string | undefined;
  readonly scheduler: Scheduler;
  readonly usage: Usage;
}

/** Answers `/index`. A query takes its turn only while the index works on it, not while a slow client sends or reads. */
export async function answerIndex(request: IncomingMessage, response: ServerResponse, parts: IndexParts) {
  const { address, scheduler, usage } = parts;
  if (address === undefined) return void response.writeHead(503).end();
  if (request.method !== "POST") return void response.writeHead(405, { allow: "POST" }).end();
  const body = await readBody(request, LIMITS.requestBytes, usage);
  if (body === undefined) {
    return refuse(response, 413, CODES.limit, `the request is limited to ${LIMITS.requestBytes} bytes`);
  }
  const deadline = performance.now() + LIMITS.seconds * 1000;
  const answer = await scheduler.run(usage.client, async () => {
    if (response.closed || performance.now() > deadline) throw new LimitError("the index is busy");
    // A second more than the index allows itself, so that its own error comes through.
    return post(address, body, LIMITS.callSeconds + 1).catch(() => undefined);
  });
  if (answer === undefined) return void response.writeHead(503).end();
  try {
    // The index keeps the whole result until it is read.
    usage.hold(LIMITS.streamOverhead + Number(answer.headers["content-length"] ?? 0));
  } catch (error) {
    answer.destroy();
    throw error;
  }
  passOn(answer, response, usage);
}
