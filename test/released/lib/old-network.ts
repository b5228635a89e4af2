// A closed network that the old release's own commands set up, and the steps of docs/operate/upgrade.md for it.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { Conun, type JobState } from "@conun/sdk";
import { expect } from "chai";
import { id } from "ethers";
import { describeWithEngines, membersHere } from "../../../network-node/test/lib/network.ts";
import { ROOT } from "../../../scripts/lib/workspace.ts";
import { blocksOf } from "../../lib/documents.ts";
import { testImage } from "../../lib/podman.ts";
import { mixer, picky } from "../../lib/programs.ts";
import { until } from "../../lib/until.ts";
import { buildOldRelease, Machine, PATIENCE_SECONDS } from "./machine.ts";

const STEPS = blocksOf("docs/operate/upgrade.md").map(({ code }) => code.replace(/ +#.*/g, "").trim().split("\n"));
const [BACK_UP, [START_VALIDATOR, STATUS], [START_WORKER, DOCTOR], [GET]] = STEPS;
export const [TRUST] = STEPS[4];
const LOSSES = ["Penalised(uint32,address,address,uint256)", "Slashed(uint32,address,address,uint256,uint256,uint256)"];

export const eventually = <T>(what: string, ask: Parameters<typeof until<T>>[1]): Promise<T> =>
  until(what, ask, { seconds: PATIENCE_SECONDS });
export const getCommand = (jobId: string): string => GET.replace("JOB", jobId);
export const startValidator = (validator: Machine) => validator.serve(`${START_VALIDATOR} --no-index`);

export async function upgradeValidator(validator: Machine): Promise<void> {
  await validator.service.end();
  for (const line of BACK_UP) await validator.run(line);
  validator.release = ROOT;
  await startValidator(validator);
  await eventually("no alert", async () => (await validator.start(STATUS).ended) === 0);
}

export async function upgradeWorker(worker: Machine): Promise<void> {
  await worker.service.end();
  worker.release = ROOT;
  await worker.serve(START_WORKER);
  await worker.run(DOCTOR);
}

interface Layout {
  readonly validators: number;
  /** The pools that the user manages, named after their workers. */
  readonly pools: readonly ("ada" | "bob" | "both")[];
}

export class OldNetwork {
  readonly folder = mkdtempSync(join(tmpdir(), "conun-upgrade-old-"));
  readonly opened = new AsyncDisposableStack();
  readonly user = this.machine("user");
  readonly ada = this.machine("ada");
  readonly bob = this.machine("bob");
  validators: Machine[];
  /** The user's address. */
  requester: string;
  observer: Conun;
  #maps = 0;

  machine(path: string): Machine {
    return new Machine(resolve(this.folder, path), this.opened);
  }

  async start({ validators, pools }: Layout): Promise<void> {
    const [{ port }] = await membersHere(validators);
    const founder = this.machine("founder");
    const { members } = await founder.json(`conun network new campus --closed --here ${validators} --port ${port}`);
    for (const { name } of members) {
      this.machine(name);
      await founder.run(`mv campus/${name} ../${name}/validator`);
    }
    this.validators = members.map(({ name }) => this.machine(`${name}/validator`));
    const [{ deployment }] = await Promise.all(this.validators.map(startValidator));
    const invitation = await this.invite("student");
    this.observer = await Conun.connect({ rpc: invitation, deployment, storage: `${invitation}/storage` });
    this.opened.defer(() => this.observer.close());
    const [forAda] = await Promise.all([this.invite("ada --worker"), this.#setUpUser(invitation)]);
    const [ada, bob] = await Promise.all([
      this.#join(this.ada, forAda),
      this.invite("bob --worker").then((forBob) => this.#join(this.bob, forBob)),
      this.#createPools(pools),
    ]);
    const owners = { ada, bob, both: `${ada} ${bob}` };
    for (const pool of pools) await this.user.run(`conun pool add ${pool} ${owners[pool]} --yes`);
    for (const name of pools.filter((pool) => pool !== "both")) {
      await eventually("a worker's profile", () => this[name].service.log.includes("published the worker's profile"));
    }
  }

  async invite(args: string): Promise<string> {
    return (await this.validators[0].json(`conun network invite ${args}`)).invitation;
  }

  async jobs(): Promise<JobState[]> {
    const posted = await Array.fromAsync(this.observer.jobs({}));
    return Promise.all(posted.map(async ({ jobId }) => (await this.observer.attach(jobId)).state()));
  }

  /** The user's machine, with that release installed. */
  userOf(release: string): Machine {
    this.user.release = release;
    return this.user;
  }

  /** Runs jobs, and checks that a worker was paid for them: a client may also compute tasks itself. */
  async onWorkers(work: () => Promise<void>): Promise<void> {
    const before = new Set((await this.jobs()).map(({ jobId }) => jobId));
    await work();
    const isNewAndPaid = ({ jobId, spent }: JobState): boolean => !before.has(jobId) && spent > 0n;
    await eventually("a paid batch", async () => (await this.jobs()).some(isNewAndPaid));
  }

  /** Maps a program that copies its input, and checks the results. */
  copyWords(release: string, args: string): Promise<void> {
    return this.onWorkers(async () => {
      const out = `copies-${++this.#maps}`;
      await this.userOf(release).run(`conun job map --lines words.txt --out ${out} --yes ${args}`);
      expect(this.user.texts(out)).to.deep.equal(["one", "two"]);
    });
  }

  /** The events in which a worker has lost stake. */
  losses() {
    return this.observer.client.provider.getLogs({ fromBlock: 0, topics: [LOSSES.map(id)] });
  }

  async #createPools(pools: Layout["pools"]): Promise<void> {
    for (const pool of pools) await this.user.run(`conun pool create ${pool} --yes`);
  }

  async #setUpUser(invitation: string): Promise<void> {
    const { user } = this;
    user.write("password", "a password for this test");
    user.write("mixer.wasm", mixer);
    user.write("copy.wasm", picky);
    user.write("words.txt", "one\ntwo\n");
    user.env.CONUN_NETWORK = invitation;
    user.env.CONUN_WALLET = join(user.folder, "wallet.json");
    user.env.CONUN_PASSWORD_FILE = join(user.folder, "password");
    this.requester = (await user.json("conun wallet new")).address;
    await testImage(this.machine("user/image").folder);
  }

  /** @returns The address of the worker's owner. */
  async #join(worker: Machine, invitation: string): Promise<string> {
    Object.assign(worker.env, {
      CONUN_STATE_DIR: join(worker.folder, "state"),
      CONUN_RUN_MODE: "always",
      CONUN_WORK_CORES: "2",
      // Sharing would listen on all interfaces.
      CONUN_STORAGE_SHARE: "false",
      CONUN_CONTAINERS_POOLS: "1,2,3",
      CONUN_CONTAINERS_REQUESTERS: this.requester,
      CONUN_CONTAINERS_MEMORY_MIB: "16384",
    });
    await worker.serve("conun-worker join", invitation);
    return eventually("its owner", () => /pool add POOL (0x\w{40})/.exec(worker.service.log)?.[1]);
  }
}

/** Runs consecutive tests on one such network, and keeps its folder if one fails. None may cost stake. */
export function describeOldNetwork(title: string, layout: Layout, tests: (network: () => OldNetwork) => void): void {
  describeWithEngines(title, function () {
    this.timeout(900_000);
    this.bail(true);
    let network: OldNetwork;
    before(async () => {
      await buildOldRelease();
      network = new OldNetwork();
      await network.start(layout);
    });
    after(async () => {
      if (network === undefined) return;
      await network.opened.disposeAsync();
      if (this.tests.every(({ state }) => state === "passed")) rmSync(network.folder, { recursive: true, force: true });
      else process.stdout.write(`The logs are in ${network.folder}\n`);
    });
    tests(() => network);
    it("has cost no worker any stake", async () => expect(await network.losses()).to.deep.equal([]));
  });
}
