import { randomBytes } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Job, LoadedProgram } from "@conun/sdk";
import { addPoolMember, con, createPool, getPoolWorkers, isPrivate, setWorkerProfile } from "@conun/sdk";
import type { TaskInput } from "@conun/sdk/internal";
import { Conun, filePassword, writeKeystore } from "@conun/sdk/node";
import { accountKeyOf, PrivateJob } from "@conun/sdk/private";
import { decodeExtension, encodeExtension } from "@conun/sdk/protocol";
import { fetchJobManifest, httpStorage, publishJobManifest, publishProgram } from "@conun/sdk/storage";
import { parseInputRegion, toHex } from "@conun/vm";
import { toBytes } from "@conun/vm/internal";
import { expect } from "chai";
import type { HDNodeWallet } from "ethers";
import { whyNoGraphNode } from "../../subgraph/node/programs.ts";
import { type Indexed, openIndexed } from "../../subgraph/test/lib/indexed.ts";
import { echo, program } from "../../vm/test/lib/programs.ts";
import { eventsOf, type Market } from "../lib/market.ts";
import { testImage } from "../lib/podman.ts";
import { start } from "../lib/process.ts";
import { chainData, findPlanted, indexData, logData, storageData } from "../lib/public-data.ts";
import { stakeLost } from "../lib/scenario.ts";
import { until } from "../lib/until.ts";
import type { WorkerProcess } from "../lib/worker.ts";

const WAIT = { timeouts: { total: 240 } };
const UNCHECKED = { ...WAIT, check: false };
const bytes = (text) => new TextEncoder().encode(text);
const text = (data) => new TextDecoder().decode(data);
const marker = () => randomBytes(12).toString("hex");
const markers = (...names) => Object.fromEntries(names.map((name) => [name, marker()]));
const asBytes = (planted) => Object.fromEntries(Object.entries(planted).map(([name, value]) => [name, bytes(value)]));
const shifted = (value) => text(bytes(value).map((byte) => byte + 1));
const failureOf = (promise) =>
  promise.then(
    () => expect.fail("it succeeded"),
    (error) => error,
  );

/** Writes its input with 1 added to every byte, so the output occurs nowhere else. Exits with 42 if the input starts with `x`. */
const shifter = (planted) =>
  program(`(data (i32.const 2048) "${planted}")
    (func (export "_start") (local $length i32) (local $at i32)
      (local.set $length (call $read (i32.const 64) (i32.const 1000)))
      (loop $next
        (i32.store8 offset=64 (local.get $at) (i32.add (i32.load8_u offset=64 (local.get $at)) (i32.const 1)))
        (local.set $at (i32.add (local.get $at) (i32.const 1)))
        (br_if $next (i32.lt_u (local.get $at) (local.get $length))))
      (call $write (i32.const 1) (i32.const 64) (local.get $length))
      (if (i32.eq (i32.load8_u (i32.const 64)) (i32.const 0x79)) (then (call $proc_exit (i32.const 42)))))`);

describe("private jobs", function () {
  this.timeout(300_000);
  const reason = whyNoGraphNode();
  if (reason !== undefined) {
    it.skip(reason);
    return;
  }
  let indexed: Indexed;
  let market: Market;
  let wallet: HDNodeWallet;
  let requester: Conun;
  let outsider: Awaited<ReturnType<Market["requester"]>>;
  let member: WorkerProcess;
  let pool: number;
  /** For each job that was run with planted plaintext: what was planted. */
  const planted = { public: [], private: [] };
  let first: { job: Job; loaded: LoadedProgram; inputs: TaskInput[]; options: object; secret: Record<string, string> };

  async function connect(signer) {
    const { deployment, node, storage } = market;
    const conun = await Conun.connect({ rpc: node.url, deployment, signer, storage: storage.url, pollingMs: 100 });
    market.defer(() => conun.close());
    return conun;
  }

  const published = (worker) =>
    until(
      `${worker.name} has published its key`,
      async () =>
        (await getPoolWorkers(requester.client, { pool })).some(({ operator }) => operator === worker.operator),
      { context: () => market.logs },
    );

  const refusal = (worker, job, why) =>
    until(
      `${worker.name} refuses ${job.id} as ${why}`,
      () => worker.log.split("\n").find((line) => line.includes(job.id) && line.includes(`"reason":"${why}"`)),
      { context: () => market.logs },
    );

  before(async () => {
    indexed = await openIndexed();
    ({ market } = indexed);
    await market.request("evm_setIntervalMining", 1);
    wallet = await market.account();
    await market.give(wallet.address, con("10000"));
    requester = await connect(wallet);
    outsider = await market.requester(con("10000"));
    ({ pool } = await createPool(requester.client, { name: "lab" }));
    const containers = [`pools = [${pool}]`, `requesters = ["${wallet.address}"]`];
    member = await market.hire({ name: "ada", config: { containers }, proofs: con("1000") });
    await addPoolMember(requester.client, { pool, owner: member.owner });
  });
  afterEach(function () {
    if (this.currentTest?.state === "failed") process.stderr.write(`${market?.logs}\n`);
  });
  after(() => indexed?.stop());

  it("are refused before anything is stored if no worker has a key, or they could be disputed", async () => {
    const secret = markers("program", "input");
    planted.private.push(asBytes(secret));
    const post = (options) => requester.map(shifter(secret.program), [secret.input], { private: true, ...options });
    expect((await failureOf(post({ pool }))).code).to.equal("POOL_UNFIT");
    await member.start();
    await published(member);
    expect((await failureOf(post({}))).message).to.contain("pool");
    expect((await failureOf(post({ pool, resolver: "proofs" }))).code).to.equal("ARGUMENT_INVALID");
  });

  for (const kind of ["public", "private"]) {
    it(`run WebAssembly: ${kind}`, async () => {
      const secret = markers("program", "name", "description", "mediaType", "input", "argument", "failing");
      const seed = randomBytes(32);
      const loaded = await requester.load(shifter(secret.program));
      const inputs = [{ stdin: secret.input, args: ["shift", secret.argument], seed }, `x${secret.failing}`];
      const { name, description, mediaType } = secret;
      const options = { pool: "lab", private: kind === "private", name, description, mediaType, key: kind };
      const job = await requester.map(loaded, inputs, options);
      const results = await job.gather(WAIT);
      expect(results.map((one) => [one.text(), one.code])).to.deep.equal([
        [shifted(secret.input), 0],
        [`y${shifted(secret.failing)}`, 42],
      ]);
      expect(results.map(({ check }) => check)).not.to.include("corrected");
      const outputs = { output: shifted(secret.input), failedOutput: shifted(secret.failing) };
      planted[kind].push({ ...asBytes({ ...secret, ...outputs }), seed, programId: toBytes(loaded.id) });
      expect(isPrivate(job.spec)).to.equal(kind === "private");
      first = { job, loaded, inputs, options, secret };
    });

    it(`run containers: ${kind}`, async () => {
      const secret = markers("command", "file", "input", "argument");
      const files = join(market.folder, `${kind}-files`);
      mkdirSync(files);
      writeFileSync(join(files, "table"), secret.file);
      const script = `: ${secret.command}; tr 0-9 g-p; tr 0-9 g-p </data/table; echo "$1" | tr 0-9 g-p >&2; test "$1" = ok`;
      const image = await testImage(join(market.folder, `${kind}-image`));
      const inputs = ["ok", secret.argument].map((argument) => ({ stdin: secret.input, args: ["task", argument] }));
      const options = { image: true, command: ["sh", "-c", script, "sh"], files, pool, private: kind === "private" };
      const limits = { seconds: 60, memoryBytes: 128 * 2 ** 20 };
      const job = await requester.map(image, inputs, { ...options, limits });
      const [passed, failed] = await job.gather(UNCHECKED);
      const translated = (value) => value.replace(/\d/g, (digit) => "ghijklmnop"[digit]);
      const outputs = { output: translated(secret.input + secret.file), log: translated(secret.argument) };
      expect([passed.text(), passed.code]).to.deep.equal([outputs.output, 0]);
      expect([failed.code, text(failed.log)]).to.deep.equal([1, `${outputs.log}\n`]);
      planted[kind].push(asBytes({ ...secret, ...outputs }));
    });
  }

  it("list their readers, and an outsider cannot become one", async () => {
    const { publicKey } = await accountKeyOf(outsider.client);
    const unauthorised = await failureOf(setWorkerProfile(outsider.client, { profile: { publicKey } }));
    expect(unauthorised.message).to.match(/owner/i);
    const { readers } = await requester.estimate(first.loaded, first.inputs, first.options);
    expect(readers.map(({ owner, operator }) => [owner, operator])).to.deep.equal([[member.owner, member.operator]]);
  });

  it("open on another machine with the wallet alone, and for nobody else", async () => {
    const job = await (await connect(wallet)).attach(first.job.id);
    expect((await job.gather(UNCHECKED))[0].text()).to.equal(shifted(first.secret.input));
    expect((await job.resultsOf(0n))[0].text()).to.equal(shifted(first.secret.input));
    expect((await job.manifest()).name).to.equal(first.secret.name);
    expect(await job.program()).to.deep.equal(first.loaded.bytes);
    const [{ region }] = await (await job.inputs()).tasks(0, 1);
    expect(parseInputRegion(region).args).to.deep.equal(first.inputs[0].args);
    expect(text((await job.replay(0)).output)).to.equal(shifted(first.secret.input));

    const foreign = await outsider.attach(first.job.id);
    const manifest = await foreign.manifest();
    expect(manifest.name).to.equal("");
    const attempts = [
      () => foreign.gather(WAIT),
      () => foreign.resultsOf(0n),
      () => foreign.program(),
      () => foreign.inputs(),
      () => PrivateJob.open(outsider.client, foreign.spec, manifest),
    ];
    for (const attempt of attempts) expect((await failureOf(attempt())).code).to.equal("JOB_PRIVATE");
  });

  it("open in `job get` with a keystore, and say that they are private without it", async () => {
    const path = (name) => join(market.folder, "cli", name);
    mkdirSync(path(""));
    writeFileSync(path("deployment.json"), JSON.stringify(market.deployment));
    writeFileSync(path("password"), market.password, { mode: 0o600 });
    await writeKeystore(path("key.json"), wallet.privateKey, [filePassword(path("password"))], { scryptN: 4096 });
    const get = async (...more) => {
      const network = [
        "--rpc",
        market.node.url,
        "--deployment",
        path("deployment.json"),
        "--storage",
        market.storage.url,
      ];
      const args = ["job", "get", first.job.id, "--out", path("out"), "--no-settle", ...network, ...more];
      const command = start("cli/src/main.ts", args, { name: "get", folder: path("") });
      return { code: await command.ended, text: command.out + command.log };
    };
    const stranger = await get();
    expect(stranger.code, stranger.text).not.to.equal(0);
    expect(stranger.text).to.contain("This job is private");
    const own = await get("--wallet", path("key.json"), "--password-file", path("password"));
    const written = readdirSync(path("out")).find((name) => name.startsWith("0")) ?? expect.fail(own.text);
    expect(readFileSync(path(`out/${written}`), "utf8")).to.equal(shifted(first.secret.input));
  });

  it("are posted once for a key, which fits no other work", async () => {
    const { job, loaded, inputs, options } = first;
    const again = await connect(wallet);
    expect((await again.map(loaded, inputs, options)).id).to.equal(job.id);
    const others = [
      () => again.map(loaded, [inputs[0], "other"], options),
      () => again.map(echo, inputs, options),
      () => again.map(loaded, inputs, { ...options, private: false }),
      () => again.map(loaded, inputs, { ...options, key: "public" }),
    ];
    for (const other of others) expect((await failureOf(other())).code).to.equal("KEY_REUSED");
  });

  it("take over no chunk of an interrupted public upload, and store an unchanged program once", async () => {
    const stored = new Map();
    const checkpoint = { chunkTasks: 1, stored, onChunk: (place, chunk) => stored.set(place, chunk) };
    await requester.prepare(echo, ["a", "b"], { checkpoint, seed: 0 });
    const chunks = [...stored.values()];
    const { spec, hint } = await requester.prepare(first.loaded, ["a", "b"], {
      checkpoint,
      seed: 0,
      pool,
      private: true,
    });
    const storage = httpStorage({ url: market.storage.url });
    const manifest = await fetchJobManifest(hint, spec.manifestDigest, storage);
    const index = text(await storage.get(manifest.inputs.cid));
    expect(chunks.map(({ cid }) => index.includes(cid))).to.deep.equal([false, false]);
    expect([...stored.values()]).to.deep.equal(chunks);
    expect(manifest.program).to.deep.equal((await first.job.manifest()).program);
  });

  it("pass their outputs to no public job by accident", async () => {
    const { job, loaded, secret } = first;
    expect((await failureOf(requester.mapOutputs(job, loaded))).message).to.contain("inputs of a public one");
    const steps = [{ program: loaded, pool, private: true }, { program: loaded }];
    const piped = requester.runPipeline(() => [secret.input], steps, { key: "k" });
    expect((await failureOf(piped)).message).to.contain("inputs of a public one");
    const next = await requester.mapOutputs(job, loaded, { pool, private: true });
    const twice = shifted(shifted(secret.input));
    expect((await next.gather(WAIT)).map((one) => one.text())).to.deep.equal([twice]);
    planted.private.push(asBytes({ twice }));
  });

  it("give an outsider who reposts the ciphertext nothing, and cost no member its stake", async () => {
    const { spec, hint } = first.job;
    const { pool: ownPool } = await createPool(outsider.client, { name: "lab", members: [member.owner] });
    const storage = httpStorage({ url: market.storage.url });
    const manifest = await (await outsider.attach(first.job.id)).manifest();
    const ownProgram = await publishJobManifest({ ...manifest, program: await publishProgram(echo, storage) }, storage);
    const provable = await outsider.estimate(echo, ["a", "b"], { pool, resolver: "proofs" });
    const copies = [
      { spec, hint },
      { spec: { ...spec, extension: encodeExtension({ ...decodeExtension(spec), pool: ownPool }) }, hint },
      { spec: { ...spec, manifestDigest: ownProgram.digest }, hint: ownProgram.hint },
      {
        spec: {
          ...provable.spec,
          programId: spec.programId,
          tasksRoot: spec.tasksRoot,
          manifestDigest: spec.manifestDigest,
        },
        hint,
      },
    ];
    for (const copy of copies) {
      const own = { ...copy.spec, requester: outsider.address, salt: toHex(randomBytes(32)) };
      const job = await outsider.submit({ ...copy, spec: own });
      await refusal(member, job, "envelope-invalid");
      await job.cancel();
      expect(await eventsOf(job, "AssignmentClaimed")).to.deep.equal([]);
    }
    expect(await stakeLost(requester, member), "beside the stake for proofs").to.equal(-con("1000"));
  });

  it("are not readable for a later member, which is named when it lies", async () => {
    const secret = markers("program", "input");
    planted.private.push(asBytes({ ...secret, output: shifted(secret.input) }));
    const post = () => requester.map(shifter(secret.program), [secret.input], { pool, private: true });
    await member.stop();
    const earlier = await post();
    const liar = await market.hire({ name: "eve", lies: true });
    await addPoolMember(requester.client, { pool, owner: liar.owner });
    await liar.start();
    await published(liar);
    const refusals = async () => (await liar.status())?.refusals.map(({ reason }) => reason) ?? [];
    await until("the later member gives its reason", async () => (await refusals()).includes("not-a-reader"));
    await earlier.cancel();

    const liars = [];
    const check = { onVerdict: (verdict) => liars.push(...verdict.liars) };
    const [result] = await (await post()).gather({ ...WAIT, check });
    expect([result.text(), result.check]).to.deep.equal([shifted(secret.input), "corrected"]);
    expect(liars).to.deep.equal([liar.owner]);
  });

  it("leave no plaintext on the chain, in storage, in the index or in logs", async () => {
    const control = planted.public[0];
    const places = await until("the index has read the manifest of the public job", async () => {
      const index = await indexData(await indexed.url);
      if (!findPlanted(index, control).includes("name")) return undefined;
      await indexed.caughtUp();
      const [chain, storage, logs] = [await chainData(market), storageData(market), logData(market)];
      return { chain, storage, index: await indexData(await indexed.url), logs };
    });
    for (const [place, data] of Object.entries(places)) {
      expect(
        planted.private.flatMap((secrets) => findPlanted(data, secrets)),
        place,
      ).to.deep.equal([]);
    }

    for (const { programId, ...secrets } of planted.public) {
      expect(findPlanted(places.storage, secrets), "the public jobs").to.deep.equal(Object.keys(secrets));
    }
    expect(findPlanted(places.chain, control)).to.include("programId");
    expect(findPlanted(places.logs, { jobId: toBytes(first.job.id) })).to.deep.equal(["jobId"]);
    expect(planted.private).to.have.length.of.at.least(3);
  });
});
