import type { Client } from "../../client/client.ts";
import { chainTime } from "../../client/time.ts";
import { signing } from "../../client/write.ts";
import { failure } from "../../errors/failure.ts";
import { type Hex, sameAddress } from "../../protocol/primitives.ts";
import { othersMined } from "../../requester/submit/pending.ts";
import { isOutOfReach } from "../../requester/submit/reach.ts";
import { inTurn } from "../../requester/submit/turns.ts";
import { buildManifestUri, isHttpAddress } from "../../storage/manifest-uri.ts";
import type { Storage } from "../../storage/storage.ts";
import type { Storages } from "../../storage/storages.ts";
import type { TxReceipt } from "../../transactions/record.ts";
import { payError } from "../errors.ts";
import { buildList } from "./build.ts";
import { listUnder, postedList } from "./chain.ts";
import { type KeptList, keepList, requireStorage } from "./keep.ts";
import { PayList } from "./list.ts";
import type { ListPlan } from "./plan.ts";
import { postList, requireFunds } from "./post.ts";
import { fileSource, storedSource } from "./source.ts";

/** Receivers look so far back for what has come. */
export const MAX_DAYS = 365;
const USUAL_DAYS = 90;
/** Storages that a list names: each costs gas. */
const PLACES = 3;

export interface SendListOptions {
  /** In which receivers can claim for sure, 1 to 365; 90. */
  readonly days?: number | undefined;
  /** Where the payer keeps the files of its lists. Each is written before anything is paid: without its rows nobody claims. */
  readonly files?:
    | {
        read(id: Hex): Promise<string | undefined>;
        write(id: Hex, file: string): Promise<void>;
      }
    | undefined;
  readonly onStep?: ((step: "building" | "storing" | "paying") => void) | undefined;
  readonly signal?: AbortSignal | undefined;
}

export interface SentList {
  readonly list: PayList;
  /** None where it had been paid before. */
  readonly receipt: TxReceipt | undefined;
  readonly kept: KeptList;
}

/** Pays a list, unless one was paid under its key: then that one is stored again. */
export async function sendList(
  client: Client,
  storages: Storages | undefined,
  plan: ListPlan,
  options: SendListOptions,
): Promise<SentList> {
  const { days = USUAL_DAYS, files, onStep, signal } = options;
  if (!(days >= 1 && days <= MAX_DAYS))
    throw failure("ARGUMENT_INVALID", `days: ${days} is not from 1 to ${MAX_DAYS}.`);
  if (!sameAddress(signing(client).address, plan.payer)) {
    throw failure("ARGUMENT_INVALID", `The list was planned for ${plan.payer}, and another account signs.`);
  }
  const storage = requireStorage(storages);
  // What a run that was killed has sent may still be on its way.
  await othersMined(client, plan.payer, signal);
  const before = await listUnder(client, plan, signal);
  if (before !== undefined) return paidBefore(client, storages, plan, before, options);

  const [providers] = await Promise.all([placesOf(client, storage, signal), requireFunds(client, plan, signal)]);
  onStep?.("building");
  // A chain that makes blocks only for transactions may be far behind the clock.
  const now = Math.max(await chainTime(client, signal), Date.now() / 1000);
  const file = await buildList(plan, Math.ceil(now + days * 86_400), signal);
  const source = fileSource(file);
  await files?.write(source.id, file);
  onStep?.("storing");
  const kept = await keepList(source, storage, signal);
  onStep?.("paying");
  const posting = { terms: source.head.terms, token: plan.token, locator: buildManifestUri({ ...kept, providers }) };
  try {
    const receipt = await inTurn(client, signal, () => postList(client, posting, signal));
    return { list: new PayList(client, storages, source), receipt, kept };
  } catch (error) {
    // Another run was quicker, and the contract has refused this one.
    const other = await listUnder(client, plan, signal).catch(() => undefined);
    if (other === undefined) throw error;
    return paidBefore(client, storages, plan, other, options);
  }
}

async function placesOf(client: Client, storage: Storage, signal: AbortSignal | undefined): Promise<string[]> {
  const places = (await storage.addresses({ signal })).filter(isHttpAddress).slice(0, PLACES);
  if (places.length > 0 && !isOutOfReach(client, places)) return places;
  throw failure("HINT_UNREACHABLE", "Receivers could not fetch their rows: this storage is not public.", {
    hint: "Give the storage service a public address (--host, --public-url), or use one that has it.",
  });
}

async function paidBefore(
  client: Client,
  storages: Storages | undefined,
  plan: ListPlan,
  id: Hex,
  { files, onStep, signal }: SendListOptions,
): Promise<SentList> {
  const file = await files?.read(id);
  const source =
    file === undefined ? await storedSource(await postedList(client, id, signal), storages, signal) : fileSource(file);
  if (source.id !== id) throw payError("LIST_INVALID", `The file of list ${id} holds another one.`);
  if (source.head.table !== plan.table) {
    throw payError(
      "LIST_KEY_REUSED",
      `This key has paid list ${id}, with other addresses or amounts. Nothing was sent.`,
    );
  }
  const list = new PayList(client, storages, source);
  onStep?.("storing");
  if (file === undefined) await files?.write(id, await list.file({ signal }));
  return { list, receipt: undefined, kept: await list.keep({ signal }) };
}
