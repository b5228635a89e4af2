import { rejects } from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { EXCLUSION_LIMITS, fetchExclusions, sendExclusions, signExclusions } from "@conun/sdk/internal/pools";
import { createStorageService } from "@conun/storage-node";
import { expect } from "chai";
import { fetchExcludedNodes } from "../../../sdk/src/fleets/excluded-nodes.ts";
import { excludedAmong, nodesOfTasks } from "../../../sdk/src/requester/track/nodes.ts";
import { KEPT_LISTS } from "../../../storage-node/src/exclusion-lists.ts";
import { until } from "../../../test/lib/until.ts";
import { openPseudonyms } from "../../src/fleet/pseudonyms/open.ts";
import { createLog } from "../../src/log.ts";
import { MIGRATIONS } from "../../src/store/migrations.ts";
import { Notes } from "../../src/store/notes.ts";
import { newKey } from "../lib/public-nodes.ts";
import { account, assignmentOf, batchOf, jobOf, word } from "../lib/samples.ts";

const CID = "bafkreihdwdcefgh4dqkjv67uzcmw7ojee6xedzdetojuzjevtenxquvyku";
const ROOT = word(9);
const chainId = 31_337;

describe("pseudonyms and exclusions of public nodes", () => {
  const signer = newKey();
  const owner = { chainId, coordinator: signer.address };
  const [ann, bob] = [account(0xa11), account(0xb0b)];
  let opened: AsyncDisposableStack;
  let dataDir: string;
  let notes: Notes;
  let service: ReturnType<typeof createStorageService>;
  let accounts: Map<string, object>;

  async function startStorage() {
    const started = createStorageService({ dataDir, token: "secret" });
    await started.start();
    service = opened.adopt(started, () => started.stop());
  }

  beforeEach(async () => {
    opened = new AsyncDisposableStack();
    dataDir = mkdtempSync(join(tmpdir(), "conun-exclusions-"));
    opened.defer(() => rmSync(dataDir, { recursive: true, force: true }));
    const database = opened.use(new DatabaseSync(":memory:"));
    for (const step of MIGRATIONS) database.exec(step);
    notes = new Notes(database);
    accounts = new Map();
    await startStorage();
  });
  afterEach(() => opened.disposeAsync());

  /** Each call is a restart: only the database and the accounts remain. */
  function coordinator({ hasDrafts = true } = {}) {
    const shared = {
      notes,
      client: { chainId, signer },
      log: createLog("silent"),
      signal: new AbortController().signal,
      storages: { spares: [] },
      journal: { all: () => [] },
      drafts: { find: () => (hasDrafts ? {} : undefined) },
    };
    const { labels, services } = openPseudonyms(shared, signer.address, { accounts: { store: { accounts } } });
    for (const one of services) one.round();
    return labels;
  }

  const jobNumber = (number: number) => ({ ...jobOf(), id: word(number), hint: `${CID} ${service.url}` });
  const uriOf = (job, resultRoot = ROOT) => coordinator().attach(CID, { job: job.id, batch: 0n, resultRoot });
  const exclude = (node, tasks = 1) => accounts.set(node, { node, tasks, excludedAt: Date.now() });

  /** The job as a requester sees it once the coordinator has revealed its first batch. */
  function revealed(job) {
    const result = assignmentOf({ status: "paid", operator: signer.address, resultRoot: ROOT, hint: uriOf(job) });
    const batch = batchOf([result], { status: "settled", resultRoot: ROOT, count: 4 });
    return { ...job, jobId: job.id, batches: new Map([[0n, batch]]) };
  }

  const read = async (state) => excludedAmong(nodesOfTasks(state), await fetchExcludedNodes(chainId, [state]));
  const showsTasks = (state, expected) =>
    until(`tasks ${expected} are named`, async () => {
      const { nodes, unlisted } = await read(state);
      return unlisted.length === 0 && `${nodes.flatMap(({ tasks }) => tasks)}` === `${expected}`;
    });

  it("name an excluded node's tasks in each job, through restarts, until it is admitted", async () => {
    const jobs = [jobNumber(1), jobNumber(2)];
    for (const job of jobs) coordinator().record(job, 0n, ROOT, [ann, undefined, bob, ann]);
    const [first, second] = jobs.map(revealed);
    const names = [...nodesOfTasks(first).values(), ...nodesOfTasks(second).values()];
    expect(new Set(names).size, "two nodes in two jobs").to.equal(4);
    await showsTasks(first, []);

    exclude(ann);
    coordinator();
    await showsTasks(second, [0, 3]);
    await service.stop();
    await rejects(read(first), { code: "STORAGE_UNREACHABLE" });
    await startStorage();
    const moved = { ...first, hint: `${CID} ${service.url}` };
    await showsTasks(moved, [0, 3]);

    accounts.delete(ann);
    exclude(bob);
    coordinator().record(jobNumber(3), 0n, ROOT, [bob]);
    coordinator();
    await showsTasks(moved, [0, 3, 2]);
    accounts.set(bob, { node: bob, tasks: 1 });
    coordinator();
    await showsTasks(moved, [0, 3]);
  });

  it("label only the result that nodes computed, and forget it once the batch is over", () => {
    const job = { ...jobNumber(1), hint: CID };
    coordinator().record(job, 0n, ROOT, [ann]);
    expect(uriOf(job)).to.match(/ nodes1:.{6}$/);
    expect(uriOf(job, word(10))).to.equal(CID);
    coordinator({ hasDrafts: false });
    expect(uriOf(job)).to.equal(CID);
    coordinator().record(job, 0n, ROOT, [ann]);
    coordinator().record(job, 0n, ROOT, [undefined]);
    expect(uriOf(job)).to.equal(CID);
  });

  it("keep a node with many results in a list that free identities have filled", async () => {
    const job = jobNumber(1);
    coordinator().record(job, 0n, ROOT, [ann, bob, bob, bob]);
    exclude(ann, 50);
    for (let i = 0; i < EXCLUSION_LIMITS.nodes; i++) exclude(account(0x10000 + i), 0);
    await showsTasks(revealed(job), [0]);
  });

  it("cannot be forged, replaced by an older list, or used to fill a storage service", async () => {
    const { url } = service;
    const send = async (key, sequence, listOwner = { chainId, coordinator: key.address }) =>
      sendExclusions(url, listOwner, await signExclusions({ sequence, nodes: [] }, chainId, key));
    await send(signer, 2);
    await send(signer, 1);
    await rejects(send(newKey(), 3, owner), { code: "STORAGE_DENIED" });
    await rejects(send(signer, 3, { ...owner, chainId: 1 }), { code: "STORAGE_DENIED" });
    await rejects(send(signer, 3, { ...owner, coordinator: "nobody" }), { code: "STORAGE_BAD_INPUT" });
    expect(await fetchExclusions([url], owner)).to.include({ sequence: 2 });
    for (let i = 0; i < KEPT_LISTS.client; i++) await send(newKey(), 1);
    expect(await fetchExclusions([url], owner), "the same client's oldest list").to.equal(undefined);
  });
});
