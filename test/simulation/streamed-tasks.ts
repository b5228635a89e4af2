// One task stream of a trusted lab, as its requester, the machines and the chain see it.
import type { StreamResult } from "@conun/sdk/internal/node";
import type { Conun, StreamOptions, TaskStream } from "@conun/sdk/node";
import { expect } from "chai";
import { inputOf, outputOf } from "../lib/simulation/waiting-program.ts";

export interface TaskStart {
  readonly worker: string;
  readonly name: string;
}

interface Parts {
  readonly conun: Conun;
  readonly name: string;
  /** Of all jobs. */
  readonly starts: readonly TaskStart[];
}

export class StreamedTasks {
  stream: TaskStream;
  readonly warnings: string[] = [];
  readonly replaced: StreamResult[] = [];
  readonly cancelled = new AbortController();
  /** Of its tasks. */
  readonly names: string[] = [];
  readonly #parts: Parts;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Runs the first task. */
  async open(program: Uint8Array, options: StreamOptions): Promise<void> {
    this.stream = await this.#parts.conun.stream(program, {
      ...options,
      signal: this.cancelled.signal,
      onWarning: (text) => this.warnings.push(text),
      onReplaced: (result) => this.replaced.push(result),
    });
    await this.round(1, 3);
  }

  /** The worker of each start of a task. */
  get starts(): string[] {
    return this.#parts.starts.filter(({ name }) => this.names.includes(name)).map(({ worker }) => worker);
  }

  submit(seconds: number, signal?: AbortSignal): Promise<StreamResult> {
    this.names.push(`${this.#parts.name}-${this.names.length}`);
    return this.stream.submit(inputOf(this.names.at(-1), 1000 * seconds), { signal });
  }

  /** Submits tasks together, and expects the right result of each. */
  async round(tasks: number, seconds: number): Promise<void> {
    const results = Promise.all(Array.from({ length: tasks }, () => this.submit(seconds)));
    const expected = this.names.slice(-tasks).map(outputOf);
    expect((await results).map((result) => result.text())).to.deep.equal(expected);
  }

  /** Closes the stream. Each task must be in exactly one job, whose batches all have a result. */
  async expectOnce({ repeats = 0, tasks = this.names.length } = {}) {
    const { jobs, cost, assurance, audits } = await this.stream.close();
    const states = await Promise.all(jobs.map(async (id) => (await this.#parts.conun.attach(id)).state()));
    const recorded = states.flatMap(({ batches }) => [...batches.values()]).filter(({ status }) => status !== "open");
    const posted = states.reduce((sum, { spec }) => sum + Number(spec.taskCount), 0);
    expect([posted, recorded.reduce((sum, { count }) => sum + count, 0)], "posted and recorded").to.deep.equal([
      tasks,
      tasks,
    ]);
    expect(this.starts, "starts").to.have.length.within(tasks, tasks + repeats);
    expect(this.replaced, "replaced").to.be.empty;
    return { states, cost, assurance, audits };
  }

  async abandon(): Promise<void> {
    this.cancelled.abort();
    await this.stream.close().catch(() => undefined);
  }
}
