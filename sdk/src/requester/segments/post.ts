import { type Hex, toHex } from "@conun/vm";
import { concat, linkRoots, tasksRoot, toBytes } from "@conun/vm/internal";
import { getJob } from "../../client/actions/market/jobs.ts";
import { signPermit } from "../../client/actions/token.ts";
import type { Client } from "../../client/client.ts";
import { readContract } from "../../client/read.ts";
import { signing, writeContract } from "../../client/write.ts";
import { mapAtOnce } from "../../concurrent.ts";
import { isContractError } from "../../errors/contracts.ts";
import { max, min } from "../../protocol/amounts.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { encodeInputsChunk } from "../../storage/codec/inputs-chunk.ts";
import {
  decodeInputsIndex,
  encodeInputsIndex,
  type JobManifest,
  MAX_INDEX_BYTES,
} from "../../storage/codec/manifest.ts";
import { StorageError, storageError } from "../../storage/errors.ts";
import { parseManifestUri } from "../../storage/manifest-uri.ts";
import { resumeOutput } from "../../storage/outputs/resume.ts";
import { publishJobManifest } from "../../storage/publish/objects.ts";
import { type InputsReader, openInputs } from "../../storage/read/inputs.ts";
import type { PutOptions, Stored } from "../../storage/storage.ts";
import type { Storages } from "../../storage/storages.ts";
import { segmentsKey } from "../children/keys.ts";
import { expectedOf, gameSeconds } from "../submit/prepare.ts";
import { budgetFor, bytesOf, fetchRoom, OPEN_SEGMENTS } from "../submit/room.ts";
import { saltOf } from "../track/salt.ts";
import type { SegmentJob } from "../types/long-run.ts";
import type { Chains } from "./chains.ts";
import { costOf, getPrices, shortageOf } from "./funds.ts";
import { KEPT_SECONDS, type RunView } from "./jobs.ts";
import { ALWAYS_AUDITED, encodeLinks, type Link } from "./links.ts";
import type { Posting } from "./postings.ts";
import { graceOf, patienceOf } from "./stalls.ts";
import type { Head, Place } from "./votes.ts";

/** Tasks of one later job at most. */
const MAX_GROUP = 256;
const LEAST_MATCH_SECONDS = 60;
const CHUNKS_AT_ONCE = 2;

/** The chunk of one task, with its input root. */
type Input = Link & Pick<Stored, "cid" | "size"> & { readonly root: Hex };

/** What later jobs take from the first one. */
interface Template {
  readonly manifest: JobManifest;
  readonly matchSeconds: number;
  readonly gameSeconds: number;
}

/** Posts segments as the next job of their run, with the run key. */
export class Poster {
  /** CIDs of the chunks that it has made, by their checkpoint's output root, and of their bundles, by result root. */
  readonly stored: Map<Hex, string> = new Map();
  readonly #client: Client;
  readonly #storages: Storages;
  readonly #first: SegmentJob;
  readonly #chains: Chains;
  #template: Template | undefined;

  constructor(client: Client, storages: Storages, first: SegmentJob, chains: Chains) {
    this.#client = client;
    this.#storages = storages;
    this.#first = first;
    this.#chains = chains;
  }

  /**
   * Posts as many of these tasks as the account can pay for, unless it has posted a job since the view's block.
   *
   * @param onTrouble Called for a checkpoint that cannot be resumed now. The others are posted without it.
   * @returns The block of the posting.
   */
  async post(
    view: RunView,
    { requests, confirmer, exclude, isAudited }: Posting,
    signal: AbortSignal,
    onTrouble: (error: unknown) => void,
  ): Promise<number | undefined> {
    const [client, { spec: first, id: run }] = [this.#client, this.#first];
    const { storage, providers } = this.#storages;
    const { address: requester, tx } = signing(client);
    const prices = await getPrices(client, signal);
    if (shortageOf(view, prices) !== undefined) return undefined;
    let count = Math.min(MAX_GROUP, requests.length);
    while (costOf(first, count, prices).tiedUp > view.balance) count--;

    this.#template ??= await this.#readTemplate(signal);
    const { manifest, matchSeconds, gameSeconds } = this.#template;
    const draft = {
      ...first,
      requester,
      terms: prices.terms.number,
      auditRate: isAudited ? ALWAYS_AUDITED : first.auditRate,
      postingDeadline: view.now + (confirmer === undefined ? matchSeconds : patienceOf(first) + graceOf(first)),
    };
    const { ends } = expectedOf(client, draft, "", gameSeconds);
    const keeping = { until: Math.max(ends, Math.ceil(Date.now() / 1000) + KEPT_SECONDS), signal };
    const inputs: Input[] = [];
    let reader: Promise<InputsReader> | undefined;
    const inputOf = async (from: Head | Place | number): Promise<Input> => {
      if (typeof from !== "number" && "job" in from) return this.#inputAt(from, signal);
      if (typeof from !== "number") {
        return this.#inputOf(from, { ...keeping, providers }).catch((error: unknown) => {
          if (error instanceof StorageError && error.code === "STORAGE_NOT_FOUND") this.#chains.markLost(from);
          throw error;
        });
      }
      reader ??= this.#openFirstInputs(manifest, signal);
      return this.#firstInputOf(await reader, from, keeping);
    };
    for (let from = 0; inputs.length < count && from < requests.length;) {
      const some = requests.slice(from, from + count - inputs.length);
      from += some.length;
      const made = await mapAtOnce(CHUNKS_AT_ONCE, some, ({ from, checks }) =>
        inputOf(from).then((input) => ({ ...input, checks }), onTrouble),
      );
      inputs.push(...made.filter((input) => input !== undefined));
    }
    if (inputs.length === 0) return undefined;

    const chunks = inputs.map(({ cid, size, root }) => ({ cid, size, root }));
    const index = encodeInputsIndex({
      kind: "conun/inputs",
      version: 1,
      taskCount: chunks.length,
      chunkTasks: 1,
      chunks,
    });
    const [stored, links] = await Promise.all([
      storage.put(index, keeping),
      storage.put(encodeLinks(inputs, confirmer), keeping),
    ]);
    const { name, program, outputs, blobs } = manifest;
    const { cid, hint, digest } = await publishJobManifest(
      {
        ...{ name, description: "", program, outputs, blobs },
        inputs: { cid: stored.cid, size: stored.size },
        exclude: [...(manifest.exclude ?? []), ...exclude],
        continues: { run, links: links.cid },
      },
      storage,
      keeping,
    );
    const room = await fetchRoom(storage, signal);
    // Each task writes a checkpoint about as large as the one that it reads.
    const forRoom = room && budgetFor(bytesOf([manifest.program, stored, links, ...chunks, ...chunks]), room);
    const spare = min(view.balance, (view.balance + view.held) / OPEN_SEGMENTS);
    const spec: JobSpec = {
      ...draft,
      salt: saltOf(requester, segmentsKey(run, view.later.length)),
      tasksRoot: toHex(tasksRoot(concat(chunks.map(({ root }) => toBytes(root))))),
      taskCount: BigInt(chunks.length),
      budget: max(costOf(first, chunks.length, prices).tiedUp, min(forRoom ?? 0n, spare)),
      manifestDigest: digest,
    };
    await storage.expectOutputs?.(expectedOf(client, spec, cid, gameSeconds), { signal });

    // Each posting uses up the permit number that the account had at the view's block. So of all processes that have seen the
    // same jobs only one can post, and no process can post without having seen them all.
    await tx.topUp?.(spec.budget, signal);
    const nonce = await readContract(client, "token", "nonces", [requester], { block: view.block, signal });
    const permit = await signPermit(client, { spender: client.deployment.market, amount: spec.budget, nonce, signal });
    try {
      const { receipt } = await writeContract(
        client,
        "market",
        "postWithPermit",
        { spec, hint, ...permit },
        { signal },
      );
      return receipt.blockNumber;
    } catch (error) {
      if (isContractError(error, "ERC20InsufficientAllowance", "JobAlreadyPosted")) return undefined;
      throw error;
    }
  }

  async #readTemplate(signal: AbortSignal): Promise<Template> {
    const { id: jobId, spec } = this.#first;
    const [manifest, { postedAt }, seconds] = await Promise.all([
      this.#first.manifest({ signal }),
      getJob(this.#client, { jobId, signal }),
      gameSeconds(this.#client, spec, signal),
    ]);
    const matchSeconds = Math.max(LEAST_MATCH_SECONDS, spec.postingDeadline - postedAt);
    return { manifest, matchSeconds, gameSeconds: seconds };
  }

  #openFirstInputs({ inputs }: JobManifest, signal: AbortSignal): Promise<InputsReader> {
    const { hint, spec } = this.#first;
    const providers = [...parseManifestUri(hint).providers, ...this.#storages.providers];
    return openInputs(inputs.cid, spec.tasksRoot, this.#storages.storage, { providers, signal });
  }

  async #firstInputOf(reader: InputsReader, task: number, options: PutOptions): Promise<Input> {
    const regions = (await reader.tasks(task, task + 1)).map(({ region }) => region);
    const { inputRoot, path } = await reader.proof(task);
    const { cid, size } = await this.#storages.storage.put(encodeInputsChunk(regions), options);
    const root = toHex(inputRoot);
    return { cid, size, root, task, inputRoot: root, path: path.map((sibling) => toHex(sibling)) };
  }

  /** The input of a task in a later job, which has a chunk for each. Its checkpoint may be of a refuted result. */
  async #inputAt(place: Place, signal: AbortSignal): Promise<Input> {
    const { storage, providers } = this.#storages;
    const { inputs } = await place.job.manifest({ signal });
    const { chunks } = decodeInputsIndex(
      await storage.get(inputs.cid, { providers, maxBytes: MAX_INDEX_BYTES, signal }),
    );
    const [chunk, link] = [chunks[place.index], this.#chains.linkAt(place)];
    if (chunk !== undefined && link !== undefined) return { ...link, ...chunk };
    throw storageError("STORAGE_NOT_FOUND", `Job ${place.job.id} has no chunk for its task ${place.index}.`);
  }

  async #inputOf({ state, candidate, leaf }: Head, options: Parameters<typeof resumeOutput>[2]): Promise<Input> {
    const { cid: bundle, leaves } = await this.#chains.results.bundle(state, candidate);
    const position = leaf.taskIndex - Number(candidate.batch.firstTask);
    const chunk = await resumeOutput(this.#storages.storage, { bundle, position }, options);
    const { outputRoot, inputRoot } = linkRoots(leaf.outputLength, toBytes(chunk.parts));
    if (toHex(outputRoot) !== toHex(leaf.outputRoot)) {
      throw storageError("STORAGE_WRONG_ROOT", `The storage did not resume output ${position} of ${bundle}.`);
    }
    this.stored.set(toHex(outputRoot), chunk.cid).set(candidate.root, bundle);
    return { ...chunk, jobId: state.jobId, leaves, position, root: toHex(inputRoot) };
  }
}
