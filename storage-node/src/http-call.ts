import type { IncomingMessage } from "node:http";
import { ReadableStream as NodeStream } from "node:stream/web";
import type { LogBook } from "@conun/sdk/internal/database";
import { noteStreamed } from "@conun/sdk/internal/node";
import {
  type AssignmentLookup,
  checkJsonSize,
  listOf,
  type NodeStatus,
  type StorageError,
  type StorageLogger,
  storageError,
} from "@conun/sdk/internal/storage";
import type { HttpBindings } from "@hono/node-server";
import type { Context } from "hono";
import * as z from "zod/mini";
import type { AnnouncementBook } from "./announcement-book.ts";
import type { ServiceGroup, StoredCheckpoints } from "./group-interface.ts";
import type { HeartbeatBook } from "./heartbeat-book.ts";
import type { HeliaStorage } from "./helia-storage.ts";
import type { Keeper } from "./keeper.ts";
import type { LoadBook } from "./load-book.ts";
import type { OutputUploads } from "./output-uploads.ts";
import type { Relay } from "./relay.ts";

/** What the core's routes work with. */
export interface RouteParts {
  readonly node: HeliaStorage;
  readonly host: string;
  readonly port: number;
  /** Bearer token for storing, pinning and unpinning; without one anybody who reaches the port may. */
  readonly token?: string | undefined;
  /** Largest object of one upload. */
  readonly maxObjectBytes: number;
  /** False: blocks are never sent in gzip. */
  readonly compress?: boolean | undefined;
  readonly logger: StorageLogger;
  /** Takes workers' outputs. */
  readonly uploads: OutputUploads;
  readonly heartbeats: HeartbeatBook;
  readonly loads: LoadBook;
  readonly announcements: AnnouncementBook;
  /** Undefined where the service cannot ask the chain who may write logs. */
  readonly logs: { readonly book: LogBook; readonly lookup: AssignmentLookup } | undefined;
  /** Undefined where the service cannot ask the chain who may store checkpoints. */
  readonly checkpoints: StoredCheckpoints | undefined;
  /** Signs receipts; undefined where nobody does. */
  readonly keeper: Keeper | undefined;
  /** Undefined where the service drives no long runs. */
  readonly relay: Relay | undefined;
  /** Undefined where the service stands alone. */
  readonly group: ServiceGroup | undefined;
  /** Called for the status, with what the node says. */
  readonly status: () => NodeStatus & Readonly<Record<string, unknown>>;
}

/** Longest time for one request, in milliseconds. */
export const REQUEST_TIMEOUT = 600_000;
const MAX_JSON_BYTES = 16_384;

/** What every route is given. `signal` fires when the response has been sent, or the client has gone. */
export interface Env {
  Bindings: HttpBindings & RouteParts & { readonly client: string; readonly signal: AbortSignal };
}

/** One request. Its parameter `rest` is what follows the route's prefix. */
export type Call = Context<Env, "/:rest">;

const tooLarge = (maxBytes: number): StorageError =>
  storageError("STORAGE_TOO_LARGE", `The service takes at most ${maxBytes} bytes here.`);

/** A body as it comes, of at most `maxBytes` bytes. Throws StorageError `STORAGE_TOO_LARGE`, at once if that is announced. */
export function limited(request: IncomingMessage, maxBytes: number): AsyncIterable<Uint8Array> {
  if (Number(request.headers["content-length"] ?? 0) > maxBytes) throw tooLarge(maxBytes);
  return (async function* () {
    let size = 0;
    for await (const part of request as AsyncIterable<Buffer>) {
      size += part.length;
      if (size > maxBytes) throw tooLarge(maxBytes);
      noteStreamed(part.length);
      yield part;
    }
  })();
}

/** A whole body. Throws StorageError `STORAGE_TOO_LARGE`. */
export async function readBody({ env }: Call, maxBytes: number = MAX_JSON_BYTES): Promise<Uint8Array> {
  const parts: Uint8Array[] = [];
  for await (const part of limited(env.incoming, maxBytes)) parts.push(part);
  return Buffer.concat(parts);
}

/** The value of a JSON body; none counts as an empty object. Throws StorageError `STORAGE_BAD_INPUT`, `STORAGE_TOO_LARGE`. */
export function parseBody<T>(body: Uint8Array, schema: z.ZodMiniType<T>, what: string): T {
  checkJsonSize(body);
  let value: unknown;
  try {
    value = body.length === 0 ? {} : JSON.parse(new TextDecoder().decode(body));
  } catch (error) {
    throw storageError("STORAGE_BAD_INPUT", "The body is not JSON.", error);
  }
  const { data, error } = schema.safeParse(value);
  if (error === undefined) return data;
  throw storageError("STORAGE_BAD_INPUT", `Malformed ${what}: ${z.prettifyError(error).slice(0, 500)}`);
}

export const limitedList = <T>(most: number, item: z.ZodMiniType<T>): z.ZodMiniType<T[]> =>
  listOf(item).check(z.refine(({ length }) => length <= most, "too many items"));

/** Whether a request asks only for what is here. */
export const wantsOnlyCached = ({ req }: Context): boolean =>
  /\bonly-if-cached\b/i.test(req.header("cache-control") ?? "");

/** Bytes that are handed to a socket at a time, so that a slow client's progress shows. */
const WRITE_BYTES = 64 * 1024;

/** A response body that is read as the client takes it. A failure closes the connection: the status has been sent. */
export function streamed({ env }: Call, parts: Iterable<Uint8Array> | AsyncIterable<Uint8Array>): ReadableStream {
  async function* pieces(): AsyncGenerator<Uint8Array> {
    try {
      for await (const part of parts) {
        noteStreamed(part.length);
        for (let at = 0; at < part.length; at += WRITE_BYTES) yield part.subarray(at, at + WRITE_BYTES);
      }
    } catch (error) {
      if (!env.signal.aborted) env.logger.debug("response failed", { url: env.incoming.url, error });
      env.outgoing.destroy();
    }
  }
  return NodeStream.from(pieces()) as ReadableStream;
}
