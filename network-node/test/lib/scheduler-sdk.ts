// The SDK's connection to a real scheduler, with its routes and two machines. There is no chain, and its market has no job.
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { type Client, failure, type NamedProgram } from "@conun/sdk";
import { useInvitation } from "@conun/sdk/internal";
import { MachineSession, type MachineTask, type Outcome, Payloads, splitInput } from "@conun/sdk/internal/scheduler";
import { Conun, developmentAddress } from "@conun/sdk/node";
import { encodeContainerProgram } from "@conun/sdk/runtimes";
import { parseInputRegion, toHex } from "@conun/vm";
import type { Peer } from "../../src/scheduler/cluster.ts";
import { Database } from "../../src/scheduler/database.ts";
import { answerQuery } from "../../src/scheduler/queries.ts";
import { SchedulerServer } from "../../src/scheduler/server.ts";
import { TaskTable } from "../../src/scheduler/table.ts";
import { keepConnected, QUOTA } from "./scheduler-sockets.ts";

/** What each task is billed. */
export const TASK_MICROS = 1_000_000;

const DIRECTORY = { closed: true, pool: { id: 1, name: "lab" }, users: [], machines: [], formerMachines: [] };
const BLOB = { mediaType: "", digest: `sha256:${"0".repeat(64)}`, size: 0, stored: { cid: "", size: 0 } };
const RESOURCES = { threads: 1, processes: 1, diskBytes: 1, gpus: 0, gpuMemoryBytes: 0 };
const payloads = new Payloads(undefined as never);
const { signal } = new AbortController();

/** What the machines do for each command. A task that throws has the exit code 1. */
const COMMANDS: Record<string, (stdin: string, seed: string) => string> = {
  double: (stdin) => `${2n * BigInt(stdin)}\n`,
  sum: (stdin) => `${stdin.match(/\d+/g)?.reduce((all, line) => all + Number(line), 0)}\n`,
  seed: (_, seed) => `${seed}\n`,
};

export function programOf(command: string, ...args: string[]): NamedProgram {
  const image = { platform: "linux/amd64", config: BLOB, layers: [], environment: {} } as const;
  return {
    name: command,
    bytes: encodeContainerProgram({ ...image, ...RESOURCES, layers: [], command: [command, ...args] }),
  };
}

const noChain = (): Promise<never> => Promise.reject(failure("CHAIN_UNAVAILABLE", "There is no chain."));

class OffChainConun extends Conun {
  static of(validator: string): Conun {
    const rpc = { health: () => [{ url: validator }] };
    const account = { address: developmentAddress(0), tx: {}, signer: {} };
    const provider = { call: noChain, getBlock: noChain };
    const client = { ...account, rpc, provider, deployment: { members: "0x" }, close: async () => undefined };
    return new OffChainConun(client as unknown as Client, { storage: {}, providers: [] } as never, undefined);
  }

  override async findOnMarket(): Promise<undefined> {
    return undefined;
  }

  override prepare(): Promise<never> {
    return noChain();
  }
}

export class SdkLab implements AsyncDisposable {
  /** The command and input of each task that has started. */
  readonly started: string[] = [];
  /** A task with one of these inputs does not end while it is listed. */
  readonly held = new Set<string>();
  readonly #opened = new AsyncDisposableStack();
  readonly #server = createServer();

  async start(): Promise<this> {
    const database = this.#opened.use(new Database(":memory:"));
    const onError = (error: unknown): never => {
      throw error;
    };
    const scheduler = this.#opened.use(
      new SchedulerServer({ database, quotaOf: () => QUOTA, isTrusted: () => true, onError }),
    );
    const routeOf = (url = ""): [Peer, URL] => {
      const [, role, name, path = ""] = /^\/(\w+)\/(\w+)(.*)$/.exec(url) ?? [];
      return [{ role, name } as Peer, new URL(path, this.#url)];
    };
    this.#server.on("upgrade", (request, stream, head) =>
      scheduler.accept(request, stream, head, routeOf(request.url)[0]),
    );
    this.#server.on("request", (request, response) => {
      const [caller, place] = routeOf(request.url);
      if (place.pathname === "/access/directory") response.end(JSON.stringify({ ...DIRECTORY, scheduler: "self" }));
      else if (place.pathname.includes("/logs/")) response.writeHead(404).end();
      else answerQuery(request, response, { place, caller, table: new TaskTable(database), server: scheduler });
    });
    await once(this.#server.listen(0, "127.0.0.1"), "listening");
    this.#opened.defer(() => void this.#server.close().closeAllConnections());
    for (const name of ["a", "b"]) {
      const offer = { threads: 1, memoryMib: 4_096, gpus: 0 };
      const machine = new MachineSession({ offer, run: this.#run.bind(this), now: () => performance.now() });
      await this.#opened.use(keepConnected(`${this.#url}/machine/${name}`, machine)).connected;
    }
    return this;
  }

  /** The path of the user's URL stands in for the invitation that a validator would check. */
  connect(user = "ada"): Conun {
    return this.#opened.use(OffChainConun.of(useInvitation(`${this.#url}/client/${user}/invite/secret`)));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#opened.disposeAsync();
  }

  get #url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  #run(task: MachineTask, done: (outcome?: Outcome) => void) {
    const stopped = new AbortController();
    void this.#compute(task, stopped.signal).then(done);
    return { stop: () => stopped.abort(), progress: () => undefined };
  }

  async #compute({ job, input }: MachineTask, stopped: AbortSignal): Promise<Outcome | undefined> {
    const { bytes } = await payloads.decode("job", job.description, signal);
    const [command] = JSON.parse(Buffer.from(bytes).toString()).command;
    const { stdin, seed } = parseInputRegion((await splitInput(await payloads.decode("input", input, signal))).region);
    const text = Buffer.from(stdin).toString();
    this.started.push(`${command} ${text}`);
    while (this.held.has(text) && !stopped.aborted) await new Promise((resolve) => setTimeout(resolve, 5));
    if (stopped.aborted) return undefined;
    const printed = await Promise.try(() => COMMANDS[command]?.(text, toHex(seed as Uint8Array))).catch(
      () => undefined,
    );
    const code = printed === undefined ? 1 : 0;
    const output = await payloads.encode(
      { type: "result", kind: "halted", code, steps: 1 },
      Buffer.from(printed ?? ""),
      signal,
    );
    return { code, isFailure: code !== 0, micros: TASK_MICROS, output };
  }
}
