// Holds the requests of an operation while their service is down. Only the failed request is sent again, so no input
// is read twice, no question is asked twice and nothing is paid twice.
import type { JsonRpcApiProvider } from "ethers";
import { abortable, sleep } from "../abort.ts";
import type { Client } from "../client/client.ts";
import { hasCode } from "../errors/has-code.ts";
import type { AbortOptions, Storage } from "../storage/storage.ts";
import type { Storages } from "../storage/storages.ts";
import { currentOperation, enableOperations } from "./context.ts";
import { isOfClosedNetwork, outageLimit } from "./limit.ts";
import { operations } from "./operation.ts";
import { isOutage, throughOutage } from "./retry.ts";

type Hold = NonNullable<Storage["hold"]>;

interface Service {
  /** A request that succeeds whenever the service is up. */
  readonly probe: (signal: AbortSignal | undefined) => Promise<unknown>;
  /** Whether an outage of the service can explain an error. */
  readonly mayExplain: (error: unknown) => boolean;
  /** How long it may be down. */
  readonly seconds: number;
}

/** The pause before an action is repeated once its service answers: the service may have only just started. */
const STARTING_MS = 500;
/** The transaction manager repeats a broadcast itself, because it must know that the first may have arrived. */
const SENDS = /^(eth_send|eth_sign|personal_|wallet_)/;
/** Without `describeOutputs` and `relayRun`, whose callers go another way at once. */
const STORAGE_REQUESTS: ReadonlySet<unknown> = new Set<keyof Storage>([
  "put",
  "get",
  "has",
  "pin",
  "addresses",
  "expectOutputs",
  "limits",
  "keeper",
  "joinOutputs",
  "resumeOutput",
  "hasRelay",
]);

/** Repeats an action after each outage of a service. A failure with another cause, such as a dead worker, is thrown. */
export async function afterOutages<T>(
  { probe, mayExplain, seconds }: Service,
  action: () => Promise<T>,
  signal: AbortSignal | undefined,
): Promise<T> {
  let mayRepeat = true;
  const onRetry = (): void => {
    mayRepeat = true;
  };
  for (;;) {
    try {
      return await action();
    } catch (error) {
      if (!mayExplain(error)) throw error;
      await throughOutage(() => abortable(probe(signal), signal), signal, { seconds, onRetry });
      if (!mayRepeat) throw error;
      mayRepeat = false;
      await sleep(STARTING_MS, signal && AbortSignal.any([signal]));
    }
  }
}

/** Sends a request, which waits for its service only within an operation. */
export function holdRequest<T>(service: Service, request: () => Promise<T>, signal?: AbortSignal): Promise<T> {
  const operation = currentOperation();
  if (!operation?.holdsRequests) return request();
  return request().catch((error: unknown) => {
    const ends = AbortSignal.any([signal, operation.signal, operation.ended.signal].filter((one) => one !== undefined));
    if (!service.mayExplain(error) || ends.aborted) throw error;
    return afterOutages(service, request, ends).catch((last: unknown) => {
      // Another caller may share the request, and must see an outage instead of this operation's end.
      throw ends.aborted && !signal?.aborted ? error : last;
    });
  });
}

const storageHolds = new WeakMap<Client, Hold>();

/** Holds an action that needs the storage service of a client's connection. */
export const holdForStorage = <T>(client: Client, action: () => Promise<T>, signal?: AbortSignal): Promise<T> =>
  storageHolds.get(client)?.(action, signal) ?? action();

/** Applies {@link holdRequest} to a requester's connection. A provider or storage adapter of the caller's stays as it is. */
export function holdRequestsOf(client: Client, storages: Storages | undefined): Storages | undefined {
  enableOperations();
  operations.share = share;
  if (client.rpc !== undefined) holdChainRequests(client, client.provider as JsonRpcApiProvider);
  if (storages === undefined || storages.providers.length === 0) return storages;
  return { ...storages, storage: holdingStorage(client, storages) };
}

const impatientReaders = new Set<{ readonly provider: unknown; readonly reject: (error: unknown) => void }>();

function share<T>({ provider }: Client, read: Promise<T>): Promise<T> {
  if (currentOperation()?.holdsRequests !== false) return read;
  return new Promise((resolve, reject) => {
    const reader = { provider, reject };
    impatientReaders.add(reader);
    void read.then(resolve, reject).finally(() => impatientReaders.delete(reader));
  });
}

function holdChainRequests(client: Client, provider: JsonRpcApiProvider): void {
  const send = provider.send.bind(provider);
  const chain: Service = {
    seconds: outageLimit(client),
    probe: () =>
      send("eth_blockNumber", []).catch((error: unknown) => {
        for (const reader of impatientReaders) if (reader.provider === provider) reader.reject(error);
        throw error;
      }),
    mayExplain: (error) =>
      hasCode(error, "CHAIN_UNAVAILABLE") && ["down", "unanswered"].includes(String(error.details.meaning)),
  };
  provider.send = (method, params) =>
    SENDS.test(method) ? send(method, params) : holdRequest(chain, () => send(method, params));
}

function holdingStorage(client: Client, { storage, providers: [url = ""] }: Storages): Storage {
  // An address that has never answered, and is not a validator's, may be mistyped.
  let isKnown =
    isOfClosedNetwork(url) ||
    client.rpc?.health().some((rpc) => rpc.url.replace(/\/rpc$/, "/storage") === url) === true;
  const service: Service = {
    seconds: outageLimit(client),
    probe: (signal) => storage.addresses({ signal }),
    mayExplain: (error) => isKnown && isOutage(hasCode(error, "HINT_UNREACHABLE") ? error.cause : error),
  };
  const hold: Hold = (action, signal) => holdRequest(service, action, signal);
  const holding = new Proxy(storage, {
    get(_, name) {
      if (name === "hold") return hold;
      const member: unknown = Reflect.get(storage, name);
      if (typeof member !== "function") return member;
      if (!STORAGE_REQUESTS.has(name)) return member.bind(storage);
      return async (...given: unknown[]) => {
        const request = (): Promise<unknown> => member.apply(storage, given);
        const isStream = name === "put" && !(given[0] instanceof Uint8Array);
        const signal = (given.at(-1) as AbortOptions | undefined)?.signal;
        const answer = await (isStream ? request() : hold(request, signal));
        isKnown = true;
        return answer;
      };
    },
  });
  storageHolds.set(client, hold);
  return holding;
}
