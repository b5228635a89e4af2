import { existsSync, globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Address, Hex } from "@conun/sdk";
import { Conun, filePassword, loadNetwork, unlockKeystore } from "@conun/sdk/node";
import type { Anvil } from "../../lib/anvil.ts";
import { preloads } from "../../lib/preloads.ts";
import { type Program, start } from "../../lib/process.ts";
import { unpack } from "../data/archive.ts";
import { AHEAD, HOMES } from "../data/market.ts";
import { type Fixture, resumeChain } from "./fixtures.ts";

/** What the recorder says of its data. */
export interface MarketFacts<Job extends string = string> {
  readonly commit: string;
  readonly rpc: string;
  readonly storage: string;
  /** Where jobs say that the storage node speaks libp2p. */
  readonly libp2pPort: number;
  /** The chain's last second, unix seconds. */
  readonly time: number;
  readonly account: Address;
  readonly owner: Address;
  readonly operator: Address;
  /** Jobs by how they were left. */
  readonly jobs: Readonly<Record<Job, Hex>>;
}

/** Whose folders there are. */
type Home = (typeof HOMES)[number];

const SOURCES = { conun: "cli/src/main.ts", "conun-worker": "worker-node/src/main.ts" } as const;
/** Between two of the test's own looks at the chain. The SDK's default of 100 ms costs more CPU time than the jobs. */
const POLLING_MS = 500;

/** What a release left on a machine, with its chain: today's commands run in its folders as they are. */
export class Recorded<Facts extends MarketFacts> {
  readonly facts: Facts;
  readonly folder = mkdtempSync(join(tmpdir(), "conun-released-"));
  readonly #data: string;
  readonly #running: Program[] = [];
  readonly #stack = new AsyncDisposableStack();

  constructor({ path, facts }: Fixture<Facts>) {
    this.#data = path;
    this.facts = facts;
  }

  /**
   * Starts the chain as it was saved and today's storage service on its folder, and connects the requester.
   *
   * @param storageFlags Further flags of the storage service.
   */
  async resume(storageFlags: readonly string[] = []): Promise<{ chain: Anvil; conun: Conun }> {
    const { rpc, storage, libp2pPort, time } = this.facts;
    const chain = this.#stack.adopt(await resumeChain(join(this.#data, "chain.br"), time), (one) => one.stop());
    for (const home of HOMES.filter((one) => existsSync(join(this.#data, `${one}.br`)))) {
      unpack(join(this.#data, `${home}.br`), join(this.folder, home));
      for (const file of globSync(join(this.folder, home, "config", "networks.json"))) {
        writeFileSync(file, readFileSync(file, "utf8").replace(rpc, chain.url));
      }
    }
    const ports = ["--http-port", new URL(storage).port, "--libp2p-port", String(libp2pPort)];
    // On today's date, its files and logs might have expired.
    const service = this.start("conun", ["storage", "start", ...ports, ...storageFlags], "storage", 0);
    const config = join(this.folder, "requester", "config");
    const { deployment } = await loadNetwork("released", { path: join(config, "networks.json") });
    const signer = await unlockKeystore(join(config, "wallet.json"), [filePassword(join(config, "password"))]);
    const conun = this.#stack.use(
      await Conun.connect({ rpc: chain.url, deployment, signer, storage, pollingMs: POLLING_MS }),
    );
    await service.line();
    return { chain, conun };
  }

  /**
   * Starts one of today's commands in a folder.
   *
   * @param daysLater Sets its clock to so many days after the recording.
   */
  start(command: keyof typeof SOURCES, args: readonly string[], home: Home, daysLater?: number): Program {
    const time = daysLater === undefined ? undefined : this.facts.time - AHEAD + daysLater * 86_400;
    const env = { CONUN_CONFIG_DIR: "config", CONUN_DATA_DIR: "data", ...preloads(time) };
    const name = `${home}-${this.#running.length}`;
    const cwd = join(this.folder, home);
    const program = start(SOURCES[command], [...args, "--output", "json"], { name, folder: this.folder, cwd, env });
    this.#running.push(program);
    return program;
  }

  /** Runs one to its end. @returns What it printed, and its exit code. */
  async run(command: keyof typeof SOURCES, args: readonly string[], home: Home) {
    const program = this.start(command, args, home);
    const code = await program.ended;
    const said = program.out === "" ? {} : (JSON.parse(program.out) as Record<string, unknown>);
    return { code, said, log: program.log };
  }

  /** What all processes logged: what a failing test is explained by. */
  get logs(): string {
    return this.#running.map(({ log }) => log.split("\n").slice(-60).join("\n")).join("\n---\n");
  }

  async close(): Promise<void> {
    await Promise.all(this.#running.map((program) => program.end("SIGKILL")));
    await this.#stack.disposeAsync();
    rmSync(this.folder, { recursive: true, force: true });
  }
}
