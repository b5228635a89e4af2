import { address, describeError } from "@conun/sdk";
import { sizeText } from "@conun/sdk/internal/pools";
import { readNames, shortLine } from "@conun/sdk/internal/status";
import type { Signer } from "ethers";
import { connect, networkOf } from "../../../connect.ts";
import type { Context } from "../../../globals.ts";
import { COMMAND } from "../../../name.ts";
import { table, timeText } from "../../../output/output.ts";
import { pathText } from "../../../output/words.ts";
import { isDryRun } from "../../pay/shown.ts";
import { ownAddress } from "../../wallet.ts";
import { shortId } from "../job-id.ts";
import { confirmSpending } from "../plan/confirm.ts";
import { readRecord } from "../record/record.ts";
import { type Holder, holdersOf, holdersToFree, namedHolders } from "./holders.ts";
import { freeResults, withScheduled } from "./scheduled.ts";
import { StorageServices } from "./services.ts";

function resultsText({ results }: Holder): string {
  if (results === undefined) return "-";
  return `${sizeText(results.bytes)}${results.unfetched === 0 ? "" : `, ${results.unfetched} not fetched`}`;
}

function untilText({ until, results }: Holder): string {
  const times = [...(until === 0 ? [] : [timeText(until)]), ...(results?.unfetched ? ["fetched"] : [])];
  return times.join("; results until ") || "-";
}

function tableOf(holders: readonly (Holder & { readonly folder?: string | undefined })[]): string {
  return table(holders, {
    job: ({ job }) => shortId(job),
    state: ({ state }) => state,
    files: ({ bytes }) => sizeText(bytes),
    ...(holders.some(({ results }) => results !== undefined) && { results: resultsText }),
    "kept until": untilText,
    "results saved in": ({ folder }) => (folder === undefined ? "-" : pathText(folder)),
    role: ({ job, root, role }) => (job === root ? (role ?? "") : `${role ?? "part"} of ${shortId(root)}`),
  });
}

/** `conun job storage [JOB...] [--free]` */
export async function jobStorageCommand(
  context: Context,
  names: readonly string[],
  { free }: { readonly free?: boolean },
): Promise<void> {
  const { out, signal } = context;
  await using conun = await connect(context, { signer: free ? "required" : "none" });
  const owner = address(await ownAddress(context), "requester");
  const { storage = [] } = await networkOf(context);
  const services = new StorageServices(storage, owner, signal);
  const held = await services.list();
  const markets = [conun, ...(await conun.earlier())].map(({ client }) => client);
  const ofFiles = await holdersOf(markets, held.jobs, { owner, storage, signal });
  const scheduler = (await readNames(conun.client, signal)).directory?.scheduler;
  const all =
    scheduler === undefined ? ofFiles : await withScheduled(context, conun, scheduler, { holders: ofFiles, names });
  const named = namedHolders(all, names);
  const holders = await Promise.all(
    named.map(async (one) => ({ ...one, folder: (await readRecord(one.root)).folder })),
  );
  const deleteOf = async (chosen: readonly Holder[]): Promise<number> => {
    const withFiles = chosen.filter(({ bytes, results }) => bytes > 0 || results === undefined).map(({ job }) => job);
    const ofResults = scheduler === undefined ? 0 : await freeResults(scheduler, chosen, signal);
    return ofResults + (await services.free(withFiles, conun.client.signer as Signer));
  };
  if (free) return freeFiles(context, services, holders, names.length > 0, deleteOf);
  const bytes = all.reduce((sum, { results }) => sum + (results?.isOwn ? results.bytes : 0), held.bytes);
  const total = `All your jobs hold ${sizeText(bytes)}, with shared files counted once.`;
  const advice = `\`${COMMAND} job storage --free\` deletes the files of those that have ended.`;
  out.result(
    { ok: true, bytes, jobs: holders, skipped: noteFailures(context, services) },
    holders.length === 0 ? "Your jobs hold no files." : `${tableOf(holders)}\n\n${total}\n${advice}`,
  );
}

async function freeFiles(
  context: Context,
  services: StorageServices,
  holders: readonly Holder[],
  areNamed: boolean,
  deleteOf: (chosen: readonly Holder[]) => Promise<number>,
): Promise<void> {
  const chosen = holdersToFree(holders, areNamed);
  if (chosen.length > 0) context.out.note(tableOf(chosen));
  if (isDryRun(context, "free these files", { jobs: chosen })) return;
  const question = "Delete these files from storage, with any results that you have not downloaded?";
  if (chosen.length > 0) await confirmSpending(context, question, false);
  const freedBytes = await deleteOf(chosen);
  const kept = [...new Set(holders).difference(new Set(chosen))];
  const rest = kept.length === 0 ? "" : ` These stay; name those that are not posted to free them:\n${tableOf(kept)}`;
  const skipped = noteFailures(context, services);
  context.out.result({ ok: true, freedBytes, jobs: chosen, skipped }, `Freed ${sizeText(freedBytes)}.${rest}`);
}

/** @returns The URLs of the services that were left out. */
function noteFailures({ out }: Context, { failures }: StorageServices): string[] {
  for (const error of failures.values()) {
    out.note(`A storage service was left out and keeps its copies. ${shortLine(describeError(error).message, 300)}`);
  }
  return [...failures.keys()];
}
