// A scheduler on real connections, with machines that may be faulty. Their program should double a number.
import { setTimeout as sleep } from "node:timers/promises";
import { MachineSession, Payloads } from "@conun/sdk/internal/scheduler";
import { ScheduledJob } from "@conun/sdk/internal/streams";
import { Wallet } from "ethers";
import { Database } from "../../src/scheduler/database.ts";
import { keepConnected, serveScheduler } from "./scheduler-sockets.ts";

type Compute = (number: number) => number;
type Parts = ConstructorParameters<typeof ScheduledJob>[0];

export const TASK_MICROS = 600_000;
/** What a machine computes for a task that is to fail. */
export const FAILURE = Number.NaN;
export const right: Compute = (number) => 2 * number;
export const wrong: Compute = (number) => 2 * number + 1_000;
export const rightOutputs = (tasks: number): string[] => Array.from({ length: tasks }, (_, task) => `${right(task)}`);

const signer = Wallet.createRandom();
const client = { address: signer.address, signer, tx: {}, deployment: {} } as unknown as Parts["client"];
const resources = { threads: 1, gpus: 0, gpuMemoryBytes: 0 };
const program = { name: "double", bytes: Uint8Array.of(1), traits: { isDeterministic: false, resources } };
const payloads = new Payloads(undefined as never);
const { signal } = new AbortController();

export class CheckedLab implements AsyncDisposable {
  readonly #opened = new AsyncDisposableStack();
  readonly database = this.#opened.use(new Database(":memory:"));
  /** How often each task has started. */
  readonly starts: number[] = [];
  /** A run does not end while this is true of its task and of its count among that task's runs. */
  holds = (_task: number, _run: number): boolean => false;
  /** Whether a run reports that it has continued from a checkpoint. */
  isResumed = (_task: number, _run: number): boolean => false;
  isTrusted = true;
  #url = "";
  #machines = 0;

  async start(): Promise<this> {
    const onError = (error: unknown): never => {
      throw error;
    };
    this.#url = this.#opened.use(await serveScheduler(this.database, onError, () => this.isTrusted)).url;
    return this;
  }

  /** They are named pc0, pc1 and so on. */
  async addMachines(...computes: Compute[]): Promise<void> {
    for (const compute of computes) {
      const run: ConstructorParameters<typeof MachineSession>[0]["run"] = ({ input }, done) => {
        void this.#outputOf(input, compute).then((output) => done({ code: 0, micros: TASK_MICROS, output }));
        return { stop: () => undefined, progress: () => undefined };
      };
      const offer = { threads: 2, memoryMib: 8_192, gpus: 0 };
      const session = new MachineSession({ offer, run, now: () => performance.now() });
      await this.#opened.use(keepConnected(`${this.#url}/machine/pc${this.#machines++}`, session)).connected;
    }
  }

  as(user: string): Pick<Parts, "client" | "validator"> {
    return { client, validator: `${this.#url}/client/${user}` };
  }

  /** Begins a job of the user "ada", and leaves it open. */
  submit(tasks: number, parts: Pick<Parts, "onResult"> & Partial<Parts>): ScheduledJob {
    const options = { seed: 1n, ...parts.options };
    const job = new ScheduledJob({ ...this.as("ada"), program: program as Parts["program"], ...parts, options });
    const inputs = Array.from({ length: tasks }, (_, task) => `<${task}>`);
    job.addAll(inputs, tasks);
    return job;
  }

  [Symbol.asyncDispose](): Promise<void> {
    this.holds = () => false;
    return this.#opened.disposeAsync();
  }

  async #outputOf(input: Uint8Array, compute: Compute): Promise<Uint8Array> {
    const { bytes } = await payloads.decode("input", input, signal);
    const task = Number(/<(\d+)>/.exec(Buffer.from(bytes).toString("latin1"))?.[1]);
    const run = (this.starts[task] ?? 0) + 1;
    this.starts[task] = run;
    do await sleep(3);
    while (this.holds(task, run));
    const head = { type: "result", kind: "halted", code: 0, steps: 3_000 } as const;
    // The checkpoint is that of a machine that computes wrongly.
    if (this.isResumed(task, run))
      return payloads.encode({ ...head, logBytes: 0, resumed: true }, Buffer.from(`${wrong(task)}`), signal);
    const value = compute(task);
    return payloads.encode({ ...head, code: Number(Object.is(value, FAILURE)) }, Buffer.from(`${value}`), signal);
  }
}
