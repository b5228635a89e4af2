import type { IncomingMessage, ServerResponse } from "node:http";
import { OUTPUTS_HEADER } from "@conun/sdk/protocol";
import { computeAddress } from "ethers";
import { readBody, refuseStorage } from "../gateway/http.ts";
import type { Usage } from "../gateway/usage.ts";
import type { Access } from "./access.ts";
import { type ComputeQuota, raising } from "./compute-quota.ts";
import type { User } from "./ledger.ts";
import { periodOf, renewalText } from "./periods.ts";

const MAX_RUN_BYTES = 16_384;
/** These add no content: validators pin only what they or other validators already have, and logs and checkpoints have their own limits. */
const FREE_ROUTES = ["receipts", "peers", "pins", "heartbeats", "stops", "exclusions", "logs", "tasks", "files"];
/** Asks whether an upload of `bytes` would be admitted. */
const ROOM_PATH = "/storage/v0/files/room";
/** A worker cannot claim beyond its output quota, and may upload this multiple of it for the batches that it holds. */
const OUTPUT_MARGIN = 2;

/** The limit that an upload counts against. */
function limitOf({ stake, storage, outputs }: User, { headers }: IncomingMessage) {
  if (stake === null || headers[OUTPUTS_HEADER] === undefined) {
    return { kind: "bytes", most: storage, title: "storage quota", option: "--storage-quota" } as const;
  }
  const most = outputs == null ? null : OUTPUT_MARGIN * outputs;
  return { kind: "outputBytes", most, title: "limit on outputs", option: "--output-quota" } as const;
}

/** Counts and limits what users send to the storage service. */
export class StorageQuota {
  readonly #access: Access;
  readonly #compute: ComputeQuota;
  /** By kind and user: bytes of uploads in progress. */
  readonly #open = new Map<string, number>();

  constructor(access: Access, compute: ComputeQuota) {
    this.#access = access;
    this.#compute = compute;
  }

  /** @returns Undefined if the request has been refused. Otherwise its body, if that had to be read. */
  async admit(
    request: IncomingMessage,
    response: ServerResponse,
    { place, user, usage }: { readonly place: URL; readonly user: User; readonly usage: Usage },
  ): Promise<{ readonly body?: Buffer | undefined } | undefined> {
    if (request.method !== "PUT" && request.method !== "POST") return {};
    const path = place.pathname;
    const isQuestion = path === ROOM_PATH;
    // The storage service decodes paths before it routes them.
    const route = path.includes("%") ? undefined : /^\/storage\/v0\/(\w+)/.exec(path)?.[1];
    const refuse = (status: number, code: string, message: string, hint?: string): undefined =>
      void refuseStorage(response, status, { code, message, hint });
    if (route === undefined) return refuse(400, "STORAGE_BAD_INPUT", "There is no such route.");
    if (FREE_ROUTES.includes(route) && !isQuestion) return {};
    if (route === "runs") {
      const body = await readBody(request, MAX_RUN_BYTES, usage);
      const account = body && runAccountIn(body);
      if (account === undefined) return refuse(400, "STORAGE_BAD_INPUT", "The body names no run key.");
      // The segments that the relay posts with this key count against the user who handed it over.
      return this.#compute.bind(user, account).then(
        () => ({ body }),
        () => refuse(503, "STORAGE_UNREACHABLE", "The run's account could not be recorded."),
      );
    }
    if (request.headers["transfer-encoding"] !== undefined) {
      return refuse(411, "STORAGE_BAD_INPUT", "An upload to a closed network needs a Content-Length header.");
    }
    const bytes = Number((isQuestion ? place.searchParams.get("bytes") : request.headers["content-length"]) ?? 0);
    const { uploads, now } = this.#access;
    const [{ name, per }, period] = [user, periodOf(user.per, now())];
    const { kind, most, title, option } = limitOf(user, request);
    const key = `${kind} ${name}`;
    if (most !== null) {
      const left = Math.max(0, most - uploads.totalOf(name, period)[kind] - (this.#open.get(key) ?? 0));
      const message = `This upload has ${bytes} bytes, but ${left} of the ${title} of ${most} bytes per ${per} are left.`;
      if (bytes > left) return refuse(403, "STORAGE_DENIED", `${message} ${renewalText(period)}`, raising(option));
    }
    if (isQuestion) return {};
    const hold = (change: number) => this.#open.set(key, (this.#open.get(key) ?? 0) + change);
    if (response.closed) return undefined;
    hold(bytes);
    response.once("close", () => {
      hold(-bytes);
      // A client that hangs up after its last byte has stored the content all the same.
      const isStored = response.headersSent ? response.statusCode < 300 : request.complete;
      if (isStored) uploads.add(name, now(), kind, bytes);
    });
    return {};
  }
}

function runAccountIn(body: Buffer): string | undefined {
  try {
    return computeAddress(JSON.parse(body.toString()).key);
  } catch {
    return undefined; // The error may quote the key.
  }
}
