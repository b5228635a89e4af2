// A coordinator with the stake of docs/operate/open-network.md, on a real validator, among three nodes of which one cheats.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createKeystore } from "@conun/sdk/node";
import { expect } from "chai";
import { describeWithEngines, membersHere } from "../../network-node/test/lib/network.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { NodeAccounts } from "../../worker-node/src/fleet/public/accounts.ts";
import { PATHS } from "../../worker-node/src/fleet/public/protocol.ts";
import { openDatabase } from "../../worker-node/src/store/database.ts";
import { compute, newKey, publicSection, TestNode } from "../../worker-node/test/lib/public-nodes.ts";
import { spoiled } from "../../worker-node/test/lib/seats.ts";
import { giveHistory } from "../../worker-node/test/lib/simulated-fleet.ts";
import { Computer } from "../lib/lab.ts";
import { until } from "../lib/until.ts";

const PROGRAM = at("examples", "primes", "primes.wasm");
const PASSWORD = "correct horse battery staple";
const STAKE = /for each thread, or (\d+) for the first/.exec(
  readFileSync(at("docs/operate/open-network.md"), "utf8"),
)[1];
const EARLIER = { tasks: 40 };
/** Its bonds could take all that the coordinator may reserve, and its window outlasts the test. */
const LARGE = { tasks: 64, options: "--steps 1000000000000 --batch-size 1 --bond 40 --window 900" };

const isPrime = (n: number): boolean => Array.from({ length: n - 2 }, (_, i) => i + 2).every((by) => n % by !== 0);
/** The inputs. The program counts the primes up to one, which gives its position. */
const PRIMES = Array.from({ length: 2000 }, (_, i) => i + 2).filter(isPrime);
const positionOf = ({ output }): number => Number(`${Buffer.from(output)}`) - 1;

/** A validator, a coordinator and two honest nodes. These and the cheat have computed in the fleet for weeks. */
class Fleet {
  readonly opened = new AsyncDisposableStack();
  readonly #folder = mkdtempSync(join(tmpdir(), "conun-wrong-"));
  readonly #server = new Computer(join(this.#folder, "server"), this.opened);
  readonly cheatKey = newKey();
  /** The positions of the tasks that honest nodes have answered. */
  readonly ofHonest = new Set<number>();
  #coordinator: ReturnType<Computer["start"]>;
  #env: Record<string, string> = { CONUN_NETWORK: "open", CONUN_PASSWORD_FILE: "password" };
  #url: string;
  #validator: string;
  #usedInputs = 0;
  #clients = 0;

  async start() {
    const server = this.#server;
    this.opened.defer(() => rmSync(this.#folder, { recursive: true, force: true }));
    const [{ url, port }, [member]] = await Promise.all([publicSection(), membersHere(1)]);
    [this.#url, this.#validator] = [url, `http://127.0.0.1:${member.port}`];
    await this.run(`conun network new open --here 1 --port ${member.port}`);
    const network = server.start("conun network start open --workers 0 --no-index");
    const honestKeys = [newKey(), newKey()];
    await createKeys(server);
    await establish(server, [...honestKeys, this.cheatKey]);
    await network.line(300);
    await this.run("conun wallet fund --amount 20000");
    await this.run(`conun-worker stake setup ${STAKE} --votes 500 --stays-on --wallet-password-file password --yes`);
    await this.run("conun-worker stake payouts 10000 --wallet-password-file password --yes");
    const env = { ...this.#env, CONUN_PUBLIC_PORT: `${port}` };
    this.#coordinator = server.start(`conun-worker start --public ${url}`, { env });
    await this.#coordinator.line();
    const note = (right) => this.ofHonest.add(positionOf(right)) && right;
    for (const key of honestKeys) await this.join(key, note);
  }

  run(line: string, input?: string) {
    return this.#server.run(line.trim(), { env: this.#env, input });
  }

  waitFor(what: string, ask: () => unknown) {
    return until(what, ask, { seconds: 240, context: () => this.#coordinator.log });
  }

  /** @param answer Gets the right outcome. */
  async join(key, answer) {
    const run = async (task, input, program) => answer(await compute(task, input, program));
    const node = new TestNode({ url: this.#url, key, run, client: `10.0.0.${++this.#clients}` });
    this.opened.defer(() => node.leave());
    await this.waitFor("the node has joined", () => node.statement);
    return node;
  }

  /** The worker of another owner, who may take what the coordinator must not. */
  async startOtherWorker() {
    const other = new Computer(join(this.#folder, "other"), this.opened);
    const env = { CONUN_NETWORK: this.#validator, CONUN_PASSWORD_FILE: "password" };
    await createKeys(other);
    const { address } = JSON.parse(readFileSync(join(other.env.CONUN_CONFIG_DIR, "wallet.json"), "utf8"));
    await this.run(`conun wallet fund 0x${address} --amount 5000`);
    await other.run(`conun-worker stake setup ${STAKE} --stays-on --wallet-password-file password --yes`, { env });
    const worker = other.start("conun-worker start", { env: { ...env, CONUN_RUN_MODE: "always" } });
    await worker.line();
    return worker;
  }

  async statementOf(address: string) {
    return (await fetch(`${this.#url}${PATHS.statement}${address}`)).json();
  }

  async isExcluded({ key }: TestNode) {
    return (await this.statementOf(key.address)).excluded !== undefined;
  }

  async post({ tasks, options = "" }) {
    const first = this.#usedInputs;
    this.#usedInputs += tasks;
    const lines = PRIMES.slice(first, first + tasks).join("\n");
    const { out } = await this.run(
      `conun job map ${PROGRAM} --lines - --no-wait --yes --output json ${options}`,
      lines,
    );
    return { jobId: JSON.parse(out).jobId, first, tasks };
  }

  /** The first attempt at each batch that has one. */
  async firstAttempts({ jobId }) {
    const { batches } = JSON.parse((await this.run(`conun job describe ${jobId} --output json`)).out);
    return new Map(batches.map(({ batch, assignments }) => [Number(batch), assignments[0]]));
  }

  async expectRightResults({ jobId, first, tasks }, options = "") {
    const folder = join(this.#server.folder, `results-${first}`);
    const { out } = await this.run(`conun job get ${jobId} --out ${folder} --output json ${options}`);
    const indexes = Array.from({ length: tasks }, (_, task) => task);
    const fileOf = (task: number) => join(folder, `${`${task}`.padStart(`${tasks - 1}`.length, "0")}.out`);
    const positions = indexes.map((task) => positionOf({ output: readFileSync(fileOf(task)) }));
    expect(positions).to.deep.equal(indexes.map((task) => first + task));
    return JSON.parse(out).checked;
  }
}

async function createKeys({ env, folder }: Computer) {
  writeFileSync(join(folder, "password"), PASSWORD, { mode: 0o600 });
  for (const file of ["wallet.json", "keystores/operator.json"]) {
    await createKeystore(join(env.CONUN_CONFIG_DIR, file), [async () => PASSWORD], { scryptN: 2 });
  }
}

async function establish({ env }: Computer, keys) {
  const state = join(env.CONUN_DATA_DIR, "worker");
  mkdirSync(state, { recursive: true });
  using database = await openDatabase(join(state, "worker.db"));
  const accounts = new NodeAccounts({ database, sharePercent: 15, oldestUnchecked: () => undefined });
  for (const { address } of keys) giveHistory(accounts, address, 2_000_000);
}

describeWithEngines("a public coordinator that gets a wrong answer from one of three nodes", function () {
  this.timeout(900_000);
  let fleet: Fleet;
  let cheat: TestNode;
  let earlier: Awaited<ReturnType<Fleet["post"]>>;
  let large: typeof earlier;
  /** The positions of the cheat's tasks, without its checks of others. It forges only its first one in the large job. */
  let answered: number[];
  const forged = () => answered.find((position) => position >= EARLIER.tasks);

  /** @returns False if the cheat happened to get no task, or its forgery to be checked. */
  async function revealForgery(): Promise<boolean> {
    await fleet?.opened.disposeAsync();
    fleet = new Fleet();
    await fleet.start();
    answered = [];
    cheat = await fleet.join(fleet.cheatKey, (right) => {
      const isCheck = fleet.ofHonest.has(positionOf(right));
      if (!isCheck) answered.push(positionOf(right));
      return positionOf(right) === forged() ? spoiled(right) : right;
    });
    earlier = await fleet.post(EARLIER);
    expect(await fleet.expectRightResults(earlier, "--check 0")).to.include({ recomputed: 0 });
    large = await fleet.post(LARGE);
    await fleet.waitFor("the first batches are revealed", async () => {
      const attempts = await fleet.firstAttempts(large);
      return attempts.size >= LARGE.tasks / 2 && [...attempts.values()].every(({ status }) => status !== "claimed");
    });
    return answered[0] < EARLIER.tasks && forged() !== undefined && !(await fleet.isExcluded(cheat));
  }

  before(async () => {
    for (let attempt = 1; !(await revealForgery()); attempt++) expect(attempt).to.be.below(5);
  });
  after(() => fleet?.opened.disposeAsync());

  it("excludes the node, finishes that job with right results, and retracts the node's earlier forgery", async () => {
    const forgeryIs = async (status) =>
      (await fleet.firstAttempts(large)).get(forged() - large.first).status === status;
    await fleet.waitFor("the forgery is revealed", () => forgeryIs("revealed"));
    cheat.isWrong = true;
    await fleet.expectRightResults(await fleet.post({ tasks: 60 }), "--check 0");
    expect(await fleet.isExcluded(cheat)).to.equal(true);
    await fleet.waitFor("the forgery is retracted", () => forgeryIs("refuted"));
  });

  it("takes the next job while the large one is on hold", async () => {
    await fleet.expectRightResults(await fleet.post({ tasks: 10 }), "--check 0");
    expect((await fleet.run("conun-worker why")).out).to.contain("job-on-hold");
  });

  it("leaves the rest of the job on hold to another worker", async () => {
    const other = await fleet.startOtherWorker();
    await fleet.expectRightResults(large);
    // It would take the later jobs before the fleet's nodes have computed them.
    await other.end();
  });

  it("has `job get` compute the node's results in an earlier job again", async () => {
    const { recomputed } = await fleet.expectRightResults(earlier, "--check 0");
    expect(recomputed).to.equal(answered.filter((position) => position < EARLIER.tasks).length);
  });
});
