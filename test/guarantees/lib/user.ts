import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { con } from "@conun/sdk";
import { conunPaths, filePassword, saveNetwork, writeKeystore } from "@conun/sdk/node";
import type { HDNodeWallet } from "ethers";
import { preloads } from "../../lib/preloads.ts";
import { type Program, type ProgramOptions, start, startCommand } from "../../lib/process.ts";
import { openWire, type Wire } from "../../lib/proxy.ts";
import type { Network } from "./network.ts";

/** Wei of CON that each user starts with. */
export const FUNDS = con(100);

/** The requester of one cell: a wallet, and a machine on which `local` names the network. */
export class User {
  readonly network: Network;
  readonly key: HDNodeWallet;
  readonly folder: string;
  readonly #programs: Program[] = [];
  #storageWire: Wire | undefined;

  private constructor(network: Network, key: HDNodeWallet, folder: string) {
    this.network = network;
    this.key = key;
    this.folder = folder;
  }

  static async create(network: Network, name: string): Promise<User> {
    const { market } = network;
    const user = new User(network, await market.account(), join(market.folder, name));
    await market.give(user.key.address, FUNDS);
    const password = filePassword(user.write("password", market.password));
    await writeKeystore(user.path("wallet.json"), user.key.privateKey, [password], { scryptN: 2 });
    await user.#saveNetwork();
    return user;
  }

  get storageUrl(): string {
    return (this.#storageWire ?? this.network.storage).url;
  }

  /** What its programs have printed. */
  get log(): string {
    return this.#programs.map(({ out, log }) => log + out).join("---\n");
  }

  path(...parts: string[]): string {
    return join(this.folder, ...parts);
  }

  /** Leaves a file that exists, because a newer input counts as another one. @returns Its path. */
  write(name: string, content: string | Uint8Array, mode = 0o600): string {
    mkdirSync(dirname(this.path(name)), { recursive: true });
    if (!existsSync(this.path(name))) writeFileSync(this.path(name), content, { mode });
    return this.path(name);
  }

  /** Puts a wire between this user and the storage. @returns A count of the requests that have stored something. */
  async countUploads(): Promise<() => number> {
    const wire = await openWire(this.network.storage.url);
    this.network.market.defer(() => wire.stop());
    this.#storageWire = wire;
    await this.#saveNetwork();
    return () => wire.seen("PUT /") + wire.seen("POST /");
  }

  start(file: string, args: readonly string[], env: NodeJS.ProcessEnv = {}): Program {
    return this.#keep((options) => startCommand(file, args, { ...options, env: { ...this.#env, ...env } }));
  }

  node(...args: string[]): Program {
    return this.start(process.execPath, ["--conditions=conun-source", ...args]);
  }

  conun(...args: string[]): Program {
    return this.#keep((options) => start("cli/src/main.ts", args, { ...options, env: this.#env }));
  }

  /** Ends all its programs with SIGKILL. */
  async kill(): Promise<void> {
    await Promise.all(this.#programs.map((program) => program.end("SIGKILL")));
  }

  #keep(begin: (options: ProgramOptions) => Program): Program {
    const program = begin({ name: `program-${this.#programs.length}`, folder: this.folder });
    this.#programs.push(program);
    return program;
  }

  get #env(): NodeJS.ProcessEnv {
    const { PATH, TMPDIR, NODE_COMPILE_CACHE } = process.env;
    return {
      PATH,
      TMPDIR,
      NODE_COMPILE_CACHE,
      ...preloads(),
      HOME: this.folder,
      XDG_CACHE_HOME: dirname(conunPaths().cache),
      CONUN_WALLET: this.path("wallet.json"),
      CONUN_PASSWORD_FILE: this.path("password"),
    };
  }

  #saveNetwork(): Promise<void> {
    const { rpc, market } = this.network;
    const local = { name: "local", rpc: [rpc], storage: [this.storageUrl], deployment: market.deployment };
    return saveNetwork(local, { paths: conunPaths(this.#env) });
  }
}
