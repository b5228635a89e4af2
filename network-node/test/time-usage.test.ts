// Real storage, and a list of encoded events in place of a chain, on which these hours would have to pass.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { con, encodeJobSpec } from "@conun/sdk";
import { containerProgramId, encodeContainerProgram } from "@conun/sdk/runtimes";
import { buildManifestUri, encodeJobManifest, httpStorage, jobManifest, manifestDigest } from "@conun/sdk/storage";
import { createStorageService } from "@conun/storage-node";
import { expect } from "chai";
import { AbiCoder, ZeroAddress } from "ethers";
import { PRIVATE_PROGRAM_PREFIX } from "../../sdk/src/private/spec.ts";
import { encodeExtension } from "../../sdk/src/protocol/extension.ts";
import { priceAtSpeed } from "../../sdk/src/protocol/speeds.ts";
import { until } from "../../test/lib/until.ts";
import { account, specOf, word } from "../../worker-node/test/lib/samples.ts";
import { periodOf } from "../src/access/periods.ts";
import { MARKET } from "../src/access/read-ledger.ts";
import { TimeUsage } from "../src/access/time-usage.ts";
import type { MemberFolder } from "../src/folder/folder.ts";
import { parseSettings, portsOf } from "../src/folder/settings.ts";
import { membersHere } from "./lib/network.ts";

const MAY = Date.parse("2030-05-31T23:59:59Z");
const CONTAINER_HOUR = 3_600_000_000n;
const ALICE = account(1);
const DEPLOYMENT = { market: account(2) };
const IN_POOL = { resolver: ZeroAddress, extension: encodeExtension({ pool: 1 }) };
const PRIVATE = { ...IN_POOL, programId: PRIVATE_PROGRAM_PREFIX.padEnd(66, "0") };

describe("usage in thread-hours", () => {
  let folder: Pick<MemberFolder, "path" | "settings">;
  let service: ReturnType<typeof createStorageService>;
  let ledger: { state: { next: number; accounts: Map<string, object> } };
  let logs: { blockNumber: number; blockTimestamp: number }[];
  let usage: TimeUsage;

  const ask = async (_, { fromBlock, toBlock }) =>
    logs.filter(({ blockNumber }) => blockNumber >= Number(fromBlock) && blockNumber <= Number(toBlock));
  const emit = (name, values, ms) =>
    logs.push({ ...MARKET.encodeEventLog(name, values), blockNumber: ledger.state.next++, blockTimestamp: ms / 1000 });
  function post({ hint = "", ...fields }) {
    const spec = specOf({ requester: ALICE, postingDeadline: MAY / 1000, ...fields });
    const [tuple] = AbiCoder.defaultAbiCoder().decode([MARKET.getEvent("JobPosted").inputs[3]], encodeJobSpec(spec));
    const jobId = word(logs.length + 1);
    emit("JobPosted", [jobId, spec.requester, spec.programId, tuple, hint], MAY);
    return jobId;
  }
  const reveal = (jobId, steps, ms = MAY) => emit("ResultRevealed", [jobId, 0, 1, 0, 0, word(1), steps, ""], ms);
  async function container(threads, gpus) {
    const storage = httpStorage({ url: `http://127.0.0.1:${portsOf(folder.settings).storage}` });
    const bytes = encodeContainerProgram({
      kind: "conun/container",
      version: 1,
      platform: "linux/amd64",
      config: { mediaType: "", digest: `sha256:${"0".repeat(64)}`, size: 0, stored: { cid: "", size: 0 } },
      layers: [],
      command: [],
      environment: {},
      threads,
      processes: 1,
      diskBytes: 1,
      gpus,
      gpuMemoryBytes: 0,
    });
    const program = await storage.put(bytes);
    const manifest = encodeJobManifest(
      jobManifest({ name: "", description: "", outputs: { mediaType: "text/plain" }, program, inputs: program }),
    );
    const hint = buildManifestUri({ cid: (await storage.put(manifest)).cid, providers: [] });
    return { ...IN_POOL, programId: containerProgramId(bytes), manifestDigest: manifestDigest(manifest), hint };
  }
  /** Thread-hours, GPU-hours, estimated thread-hours, uncounted batches. */
  async function total(ms = MAY) {
    await usage.sync(DEPLOYMENT);
    return Object.values(usage.totalOf("alice", periodOf("month", ms)));
  }
  async function startStorage() {
    service = createStorageService({ dataDir: null, httpPort: portsOf(folder.settings).storage });
    await service.start();
  }

  beforeEach(async () => {
    const [member] = await membersHere(1);
    folder = { path: mkdtempSync(join(tmpdir(), "conun-time-")), settings: parseSettings(member, Error) };
    await startStorage();
    logs = [];
    ledger = { state: { next: 0, accounts: new Map([[ALICE.toLowerCase(), { name: "alice" }]]) } };
    usage = new TimeUsage(folder, ledger, ask);
  });
  afterEach(async () => {
    await service.stop();
    rmSync(folder.path, { recursive: true });
  });

  it("counts a container's threads and GPUs at any price, for its user, in the month of each result", async () => {
    const job = post({ ...(await container(4, 2)), maxStepPrice: con("0.00003") });
    reveal(job, CONTAINER_HOUR);
    reveal(job, CONTAINER_HOUR / 2n, MAY + 1000);
    reveal(post({ requester: account(3) }), CONTAINER_HOUR);
    expect(await total()).to.deep.equal([4, 2, 0, 0]);
    expect(await total(MAY + 1000)).to.deep.equal([2, 1, 0, 0]);
  });

  it("estimates WebAssembly and unreadable programs, and says what it leaves out", async () => {
    const maxStepPrice = priceAtSpeed(con("0.00003"), 6e9);
    for (const kind of [{}, PRIVATE]) reveal(post({ ...kind, maxStepPrice }), 3_600n * 6_000_000_000n);
    expect(await total()).to.deep.equal([2, 0, 2, 0]);
    reveal(post({ ...PRIVATE, maxStepPrice: con("0.72") }), CONTAINER_HOUR);
    expect(await total()).to.deep.equal([10, 0, 10, 0]);
    reveal(post({ ...(await container(1, 0)), programId: word(7), maxStepPrice: con("0.18") }), CONTAINER_HOUR);
    reveal(post({ ...PRIVATE, maxStepPrice: con("1") }), CONTAINER_HOUR);
    expect(await total()).to.deep.equal([12, 0, 12, 1]);
  });

  it("falls back on the price if a program has expired, or stays out of reach", async () => {
    const fields = { ...(await container(1, 1)), maxStepPrice: con("2.34") };
    reveal(post(fields), CONTAINER_HOUR);
    await service.stop();
    await until("the count goes on", () => total().catch(() => false));
    await startStorage();
    reveal(post(fields), CONTAINER_HOUR);
    expect(await total()).to.deep.equal([52, 0, 52, 0]);
  });

  it("reports nothing while it is behind, and counts nothing twice after an outage or a restart", async () => {
    reveal(post({ ...PRIVATE, maxStepPrice: con("0.09") }), CONTAINER_HOUR);
    const job = post(await container(2, 0));
    reveal(job, CONTAINER_HOUR);
    ledger.state.next += 25_000;
    await service.stop();
    expect(await total().catch(({ code }) => code)).to.equal("STORAGE_UNREACHABLE");
    expect(usage.totalOf("alice", periodOf("month", MAY))).to.equal(undefined);
    await startStorage();
    await container(2, 0);
    expect(await total()).to.deep.equal([3, 0, 1, 0]);

    logs = [];
    usage = new TimeUsage(folder, ledger, ask);
    reveal(job, CONTAINER_HOUR);
    expect(await total()).to.deep.equal([5, 0, 1, 0]);
  });
});
