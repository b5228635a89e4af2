import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { jobMarketAbi, workerRegistryAbi } from "@conun/contracts";
import type { MemberFolder } from "@conun/network-node/internal";
import { type Address, con, createClient, toUnits } from "@conun/sdk";
import { Conun } from "@conun/sdk/node";
import { createWorker } from "@conun/worker-node/internal";
import { deposit, employ } from "@conun/worker-node/internal/cli";
import { expect } from "chai";
import { Interface, Wallet } from "ethers";
import { describeWithEngines, found } from "../../network-node/test/lib/network.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { createLog } from "../../worker-node/src/log.ts";
import { scriptOf } from "../lib/command.ts";
import { request } from "../lib/node.ts";
import { type Program, startCommand } from "../lib/process.ts";
import { until } from "../lib/until.ts";
import { Hosts, whyNoHosts } from "./hosts.ts";
import { Witness } from "./witness.ts";

const HOSTS = [0, 1, 2, 3];
const PRIMES = at("examples", "primes", "primes.wasm");
const COUNTS = { 1000: "168\n", 1000000: "78498\n" };
/** In these the last blocks before a fault are seen, also on a busy machine. */
const SEEN_SECONDS = 8;
/** The host whose disk is small. */
export const SMALL = 3;

interface Network {
  readonly members: readonly Program[];
  hosts(): Hosts;
  folderOf(host: number): string;
  urlOf(host: number): string;
  logs(): string;
  start(host: number, ...flags: string[]): void;
  job(): Promise<void>;
  amidJobs(fault: () => Promise<void>): Promise<void>;
  standsStill(seconds: number): Promise<void>;
}

/** Four members on four hosts, 100 ms apart, with a worker and a requester. A check of the chain follows `faults`. */
export function describeHosts(title: string, faults: (network: Network) => void): void {
  describeWithEngines(title, function () {
    this.timeout(660_000);
    this.bail(true);
    const stage = new AsyncDisposableStack();
    const members: Program[] = [];
    let begun = 0;
    let [path, hosts, folders, witness, conun] = [] as unknown as [
      string,
      Hosts,
      readonly MemberFolder[],
      Witness,
      Conun,
    ];
    const urlOf = (host: number) => `http://${hosts.address(host)}:8600`;
    const logs = () => members.map(({ log }) => log.slice(-1500)).join("\n");

    function start(host: number, ...flags: string[]): void {
      const [file, ...on] = hosts.on(host);
      const command = [process.execPath, "--conditions=conun-source", ...flags, scriptOf("cli/src/main.ts")];
      const env = {
        ...process.env,
        CONUN_DATA_DIR: join(path, `data-${host}`),
        CONUN_CONFIG_DIR: join(path, `${host}`),
      };
      const where = { name: `host-${host}`, folder: path, cwd: folders[host]?.path, env };
      members[host] = startCommand(file, [...on, ...command, "network", "start", "--no-index"], where);
    }

    /** Posts a job, and waits until its results are right and paid. */
    async function job(): Promise<void> {
      begun++;
      const posted = await conun.map(PRIMES, Object.keys(COUNTS));
      const outputs: string[] = [];
      for await (const result of posted.results()) outputs[result.index] = result.text();
      expect(outputs).to.deep.equal(Object.values(COUNTS));
      expect((await posted.settle()).spent > 0n).to.equal(true);
    }

    /** Brings a fault while jobs are at each stage from posting to their window; all have to end well once it is over. */
    async function amidJobs(fault: () => Promise<void>): Promise<void> {
      const jobs: Promise<void>[] = [];
      for (let count = 0; count < 5; count++) {
        jobs.push(job());
        jobs.at(-1)?.catch(() => undefined); // it is awaited below
        await sleep(2_000);
      }
      await fault();
      await Promise.all(jobs);
      await allThere();
    }

    async function allThere(): Promise<void> {
      const { height } = witness;
      const have = async () => (await Promise.all(HOSTS.map((host) => witness.headOf(host)))).map((head) => head ?? -1);
      await until("all have caught up", async () => Math.min(...(await have())) >= height, { context: logs });
    }

    /** No block is made for so long, but for one that was decided before. */
    async function standsStill(seconds: number): Promise<void> {
      await sleep(SEEN_SECONDS * 1000);
      const { height } = witness;
      await sleep((seconds - SEEN_SECONDS) * 1000);
      expect(witness.height - height).to.be.at.most(1);
    }

    async function hire(): Promise<void> {
      const { keys, genesis } = folders[0] as MemberFolder;
      const { deployment } = genesis;
      const rpc = HOSTS.map((host) => `${urlOf(host)}/rpc`);
      const { signal } = new AbortController();
      const operator = new Wallet(Wallet.createRandom().privateKey);
      const owner = await createClient({ rpc, deployment, signer: new Wallet(keys.account) });
      stage.defer(() => owner.close());
      const gas = owner.tx?.send({ to: operator.address as Address, data: "0x", value: con("10"), kind: "gas" }, {});
      await Promise.all([gas, deposit(owner, con("1000"), signal)]);
      await employ(owner, operator, { market: deployment.disputeGame as Address, units: toUnits(con("1000")) }, signal);
      const log = createLog("error");
      const places = { dataDir: join(path, "worker"), lockDir: join(path, "locks") };
      const worker = await createWorker({ operator, rpc, deployment, ...places, config: { work: { cores: 1 } }, log });
      stage.defer(() => worker.stop());
      await worker.start();
    }

    before(async function () {
      const why = whyNoHosts();
      if (why !== undefined) {
        process.stdout.write(`Left out: members on hosts of their own; ${why}\n`);
        this.skip();
      }
      path = mkdtempSync(join(tmpdir(), "conun-hosts-"));
      // The requester remembers which network an address has served.
      process.env.CONUN_DATA_DIR = join(path, "data");
      hosts = await Hosts.open(HOSTS.length, path);
      stage.defer(() => hosts.close());
      const founders = HOSTS.map((host) => ({ name: `host-${host}`, country: "KR", host: hosts.address(host) }));
      folders = await found(join(path, "test"), 0, { members: founders });
      const disk = join(folders[SMALL]?.path as string, "data");
      mkdirSync(disk);
      execFileSync("mount", ["-t", "tmpfs", "-o", "size=300m", "none", disk]);
      stage.defer(() => void spawnSync("umount", ["--lazy", disk]));
      for (const host of HOSTS) start(host);
      await Promise.all(members.map((member) => member.line()));
      witness = new Witness(HOSTS.map((host) => `${urlOf(host)}/rpc`));
      stage.defer(() => witness.stop());
      await hire();
      conun = await Conun.connect({ network: urlOf(1), signer: new Wallet(folders[1]?.keys.account as string) });
      stage.defer(() => conun.close());
    });
    after(async function () {
      await stage.disposeAsync();
      // A test has no state if it was not selected, or if the set-up failed.
      const states = this.test?.parent?.tests.map(({ state }) => state) ?? [];
      const hasFailed = states.includes("failed") || !states.includes("passed");
      if (path !== undefined && hasFailed) process.stdout.write(`The members' logs are kept in ${path}\n`);
      else if (path !== undefined) rmSync(path, { recursive: true, force: true, maxRetries: 5 });
    });

    const folderOf = (host: number) => folders[host]?.path as string;
    faults({ members, hosts: () => hosts, folderOf, urlOf, logs, start, job, amidJobs, standsStill });

    it("has undone no block, and nobody has lost a bond or a claim", async () => {
      witness.stop();
      await allThere();
      expect(await witness.undone()).to.deep.equal([]);
      const { registry, market } = (folders[0] as MemberFolder).genesis.deployment;
      const events = new Interface([...workerRegistryAbi, ...jobMarketAbi].filter(({ type }) => type === "event"));
      const filter = { address: [registry, market], fromBlock: "0x0" };
      const all = (await request(`${urlOf(0)}/rpc`, "eth_getLogs", [filter])) as { topics: string[]; data: string }[];
      const count = (...names: string[]) =>
        all.filter((log) => names.includes(events.parseLog(log)?.name ?? "")).length;
      expect(count("Penalised", "Slashed", "AssignmentExpired")).to.equal(0);
      expect([count("JobPosted"), count("JobClosed")]).to.deep.equal([begun, begun]);
    });
  });
}
