import { load } from "./checkout.ts";
import { CIDS, INPUTS, REQUESTS, type ServiceRequest, timedRequests } from "./requests.ts";

/** What a service answers to a request. */
export interface AnswerOffer {
  readonly status: number;
  readonly type?: string;
  /** The fields of a JSON answer, with their types. */
  readonly fields?: unknown;
  /** The code of a refusal. */
  readonly error?: string;
}

/** What the storage service of a checkout answers, asked on this machine, by request. */
export async function routesOf(root: string): Promise<Record<string, AnswerOffer>> {
  const { createStorageService } = await load<typeof import("@conun/storage-node")>(root, "storage-node/src/index.ts");
  const open = createStorageService({ dataDir: null });
  const closed = createStorageService({ dataDir: null, token: "secret" });
  await Promise.all([open.start(), closed.start()]);
  try {
    const answers: [string, AnswerOffer][] = [];
    for (const request of REQUESTS) answers.push([request.name, await ask(open.url, request)]);
    const { nonce } = (await (await fetch(`${open.url}/v0/heartbeats`)).json()) as { readonly nonce: string };
    for (const request of timedRequests(nonce, Math.floor(Date.now() / 1000))) {
      answers.push([request.name, await ask(open.url, request)]);
    }
    for (const [name, authorization] of [
      ["without the token", ""],
      ["with the token", "Bearer secret"],
    ] as const) {
      const request = { name: `POST /v0/objects ${name}`, headers: { authorization }, body: INPUTS };
      answers.push([request.name, await ask(closed.url, request)]);
    }
    return Object.fromEntries(answers);
  } finally {
    await Promise.all([open.stop(), closed.stop()]);
  }
}

async function ask(url: string, { name, headers, body }: ServiceRequest): Promise<AnswerOffer> {
  const [method = "", path = ""] = name.split(" ");
  const place = path.replace(/INPUTS|MANIFEST/, (content) => CIDS[content] ?? "");
  const response = await fetch(url + place, { method, ...(headers && { headers }), ...(body && { body }) });
  const type = response.headers.get("content-type") ?? undefined;
  const text = await response.text();
  const answer = { status: response.status, ...(type && { type }) };
  if (type !== "application/json" || text === "") return answer;
  const value = JSON.parse(text) as { readonly error?: { readonly code: string } };
  return value.error === undefined ? { ...answer, fields: shapeOf(value) } : { ...answer, error: value.error.code };
}

/** The names and types of a JSON value's parts; of a list, those of its first one. */
function shapeOf(value: unknown): unknown {
  if (Array.isArray(value)) return value.slice(0, 1).map(shapeOf);
  if (typeof value !== "object" || value === null) return value === null ? "null" : typeof value;
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, shapeOf(part)]));
}
