import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { text } from "node:stream/consumers";
import { listen } from "@conun/cli-kit/internal";
import { forward } from "../../src/gateway/forward.ts";
import { Meter } from "../../src/gateway/usage.ts";

export interface Question {
  readonly method: string;
  readonly params: readonly unknown[];
}

/** What a test has a member do. */
export interface Conduct {
  /** `refuses` connections, or takes them and is `silent`. */
  readonly fails?: "refuses" | "silent";
  /** Gives the answer to a question, `{ result }` or `{ error }`; undefined for the true one. */
  readonly says?: (question: Question, ask: (question: Question) => Promise<{ result?: unknown }>) => unknown;
  /** Changes the text of its `networks.json`. */
  readonly describes?: (text: string) => string;
}

/** The address that a member has published: a proxy before its gateway, which lies and fails as it is told. */
export interface Front {
  readonly url: string;
  conduct: Conduct;
  stop(): Promise<void>;
}

export async function openFront(port: number): Promise<Front> {
  const gateway = `http://127.0.0.1:${port}`;
  const ask = async (question: Question): Promise<{ result?: unknown }> => {
    const body = JSON.stringify({ ...question, jsonrpc: "2.0", id: 1 });
    return (await fetch(`${gateway}/rpc`, { method: "POST", body })).json() as never;
  };
  const serve = async (request: IncomingMessage, response: ServerResponse): Promise<unknown> => {
    const { fails, says, describes = String } = front.conduct;
    if (fails !== undefined) return fails === "refuses" && request.socket.resetAndDestroy();
    if (request.url === "/networks.json")
      return response.end(describes(await (await fetch(gateway + request.url)).text()));
    if (request.url !== "/rpc")
      return forward(request, response, new URL(gateway + request.url), new Meter().open("127.0.0.1"));
    const answer = async (question: Question & { id: unknown }) => {
      return { ...((await says?.(question, ask)) ?? (await ask(question))), id: question.id };
    };
    const asked = JSON.parse(await text(request));
    return response.end(JSON.stringify(await (Array.isArray(asked) ? Promise.all(asked.map(answer)) : answer(asked))));
  };
  const server = createServer((request, response) => void serve(request, response).catch(() => response.destroy()));
  const { url, stop } = await listen(server, 0, "127.0.0.1");
  const front: Front = { url: url.slice(0, -1), conduct: {}, stop };
  return front;
}
