import { EventEmitter, setMaxListeners } from "node:events";
import type { Address, Hex } from "@conun/sdk";
import { DAY_MS } from "@conun/sdk/internal";
import type { HubStatus } from "@conun/sdk/internal/pay";
import { heightsOf, readChannels, readLines, venueOf } from "@conun/sdk/internal/pay";
import { payError } from "@conun/sdk/pay";
import { ZeroHash } from "ethers";
import { listen } from "../http/listen.ts";
import { repeat } from "../repeat.ts";
import { Allowance } from "../seller/allowance.ts";
import { hubApp, hubRefusal } from "./app.ts";
import { Journal } from "./journal.ts";
import { Keeper, type KeeperParts } from "./keeper.ts";
import { HubKey } from "./key.ts";
import { listRelay } from "./list-relay.ts";
import { giveNotice, settle, statusOf, windDown } from "./owner.ts";
import type { HubParts } from "./parts.ts";
import { Relay } from "./relay.ts";
import { prune } from "./retention.ts";
import { type HubOptions, settingsOf } from "./settings.ts";
import { Watcher } from "./watcher.ts";

/** A hub that runs. What it could not do on the chain is among its status's `problems`, and is tried again. */
export interface Hub extends AsyncDisposable {
  readonly url: string;
  readonly address: Address;
  /** Resolves when it has stopped: with the error if that is why, which only a journal that cannot be written is. */
  readonly stopped: Promise<Error | undefined>;
  status(): Promise<HubStatus>;
  /** Claims all and pays all merchants now. */
  settle(): Promise<HubStatus>;
  /** Takes no more payments for a till. Its cover comes back when the till closes, or after 90 days. */
  giveNotice(till: Hex): Promise<HubStatus>;
  /** For good: gives all purses their rests, and all tills notice. Run it until its status lists no till. */
  windDown(): Promise<HubStatus>;
  /** Ends it; the client stays open. */
  stop(): Promise<void>;
}

/** Milliseconds between looks at the chain, at least. */
const LEAST_PAUSE_MS = 250;
const CANCELLATIONS_PER_DAY = 1_000_000;
const SMALL_PAYMENTS_PER_DAY = 1_000_000;
const PRUNE_MS = DAY_MS;

/**
 * Starts a hub between purses and tills.
 *
 * @throws ConunError `ARGUMENT_INVALID`, `SIGNER_MISSING`, `PAY_CONTRACTS_MISSING`, `CHAIN_UNAVAILABLE`,
 * `HUB_JOURNAL_UNUSABLE`, `PAY_PORT_UNUSABLE`.
 *
 * @example
 * await using hub = await startHub({ client, folder: "hub", port: 4020, merchants: [merchant] });
 */
export async function startHub(options: HubOptions): Promise<Hub> {
  const { client, onEvent = () => {} } = options;
  const [key, venue, address] = [new HubKey(client), venueOf(client), client.address as Address];
  const settings = await settingsOf(options);
  // Both contracts have to be there: a call to an address without code succeeds.
  const at = await heightsOf(client, 0);
  await Promise.all([readChannels(client, [ZeroHash as Hex], at), readLines(client, [ZeroHash as Hex], at)]);

  await using all = new AsyncDisposableStack();
  const journal = new Journal(options.folder, `${address} on chain ${venue.chainId} with lines at ${venue.lines}`);
  all.defer(() => journal.close());
  if (journal.note("settledAt") === undefined) journal.putNote("settledAt", Math.floor(settings.now() / 1000));
  const stopping = new AbortController();
  const { signal } = stopping;
  setMaxListeners(0, signal);
  const watcher = new Watcher(client, journal, settings, signal);
  const base: KeeperParts = { client, address, journal, watcher, settings, onEvent, signal };
  const keeper = new Keeper(base);
  const allowances = {
    payers: new Allowance(settings.sendsPerDay),
    merchants: new Allowance(settings.sendsPerDay),
    cancellations: new Allowance(CANCELLATIONS_PER_DAY),
    smallPayments: new Allowance(SMALL_PAYMENTS_PER_DAY),
  };
  const paid = new EventEmitter().setMaxListeners(0);
  const hub: HubParts = { ...base, venue, key, keeper, relay: new Relay(base), allowances, paid };
  // No payment before it knows of all withdrawals that began while it was away.
  await watcher.look();

  const app = hubApp(hub, options.origins);
  const tokens = [...settings.tokens.values()].map((token) => ({ ...token, least: token.leastPayment }));
  const onError = (error: unknown) => onEvent({ type: "problem", what: "a list's claim", error });
  app.route("/", listRelay({ client, tokens, claimsPerDay: settings.listClaimsPerDay, onError }));
  options.extend?.(app);
  const server = await listen(app, options, { refuse: hubRefusal(options.origins) });
  all.defer(async () => {
    stopping.abort(payError("PAY_HUB_BUSY", "It is stopping."));
    // Those who wait are answered before their connections end.
    await Promise.allSettled([keeper.run(), watcher.look(), journal.durable()]);
    await new Promise(setImmediate);
    await server.close();
  });
  const pause = Math.max(client.pollingMs, LEAST_PAUSE_MS);
  const telling = (what: string) => ({
    signal,
    onError: (error: unknown) => onEvent({ type: "problem", what, error }),
  });
  repeat(pause, async () => void (await watcher.look()), telling("reading"));
  repeat(pause, () => keeper.run(), telling("sending"));
  repeat(PRUNE_MS, () => prune(base), telling("pruning"));

  const kept = all.move();
  const ended = Promise.withResolvers<Error | undefined>();
  let ending: Promise<void> | undefined;
  const end = (error?: Error): Promise<void> => {
    ending ??= kept.disposeAsync().finally(() => ended.resolve(error));
    return ending;
  };
  journal.broken.then(end).catch(() => undefined);
  return {
    url: server.url,
    address,
    stopped: ended.promise,
    status: () => statusOf(hub),
    settle: () => settle(hub),
    giveNotice: (till) => giveNotice(hub, till),
    windDown: () => windDown(hub),
    stop: () => end(),
    [Symbol.asyncDispose]: () => end(),
  };
}
