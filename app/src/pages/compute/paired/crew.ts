import { PROTOCOL_HEADERS } from "@conun/sdk/internal";
import type { TaskLimits } from "@conun/vm";
import type { Computed } from "../../../compute/computer.ts";

/** A task that the worker asks for. */
export interface CrewTask {
  readonly job: string;
  readonly program: string;
  readonly input: Uint8Array;
  readonly limits: TaskLimits;
}

/** How this device is doing, as the worker sees it. Wei as decimal text. */
export interface Standing {
  readonly tasks: number;
  readonly earned: string;
  /** For results that are not final yet. */
  readonly awaited: string;
}

/** What was done of a pile of tasks. */
export interface Report {
  readonly pile: number;
  readonly answers: readonly { readonly task: number; readonly result: Computed }[];
  /** A task that this device has too little memory for. */
  readonly unfit: number | undefined;
}

export interface Pile {
  readonly pile: number;
  readonly tasks: readonly CrewTask[];
  readonly me: Standing | undefined;
}

interface PileHead {
  readonly pile: number;
  readonly me?: Standing;
  readonly tasks: readonly {
    readonly job: string;
    readonly program: string;
    readonly limits: { readonly steps: string; readonly pages: number; readonly outputBytes: number };
  }[];
}

/** The worker refuses this device: its code is not valid any more, it gave a wrong answer, or its page is of another release. */
export class Refused extends Error {
  readonly status: number;

  constructor(status: number) {
    super(`The worker answers ${status}.`);
    this.status = status;
  }
}

/** What a device asks the worker that serves this page. */
export class Crew {
  readonly #token: string;
  phone: string | undefined;

  constructor(token: string, phone: string | undefined) {
    this.#token = token;
    this.phone = phone;
  }

  async join(name: string, memoryBytes: number, signal: AbortSignal): Promise<void> {
    const body = JSON.stringify({ name, memoryBytes, phone: this.phone });
    const response = await this.#ask("join", { method: "POST", body, signal });
    // Where no worker is, some servers answer everything with a page of theirs.
    const said = (await response.json().catch(() => ({}))) as { readonly phone?: unknown };
    if (typeof said.phone !== "string") throw new Refused(404);
    this.phone = said.phone;
  }

  /** Hands in what was done, and gets more; waits for some time if there is nothing. */
  async tasks({ pile, answers, unfit }: Report, signal: AbortSignal): Promise<Pile> {
    const body = new FormData();
    const told = answers.map(({ task, result: { kind, code, steps, seconds } }) => {
      return { task, kind, code, steps: `${steps}`, seconds };
    });
    body.set("report", JSON.stringify({ pile, answers: told, unfit }));
    for (const { result } of answers) body.append("output", new Blob([result.output as Uint8Array<ArrayBuffer>]));
    const form = await (await this.#ask(`tasks?phone=${this.phone}`, { method: "POST", body, signal })).formData();
    const head = JSON.parse(String(form.get("tasks"))) as PileHead;
    const inputs = await Promise.all(
      form.getAll("input").map(async (input) => new Uint8Array(await (input as File).arrayBuffer())),
    );
    const tasks = head.tasks.map(({ limits, ...task }, at) => {
      return { ...task, limits: { ...limits, steps: BigInt(limits.steps) }, input: inputs[at] ?? new Uint8Array() };
    });
    return { pile: head.pile, me: head.me, tasks };
  }

  async program(id: string, signal: AbortSignal): Promise<Uint8Array> {
    return new Uint8Array(await (await this.#ask(`program?id=${id}`, { signal })).arrayBuffer());
  }

  /** Says that nothing more comes; the page may be about to close. */
  leave(): void {
    if (this.phone === undefined) return;
    void this.#ask(`leave?phone=${this.phone}`, { method: "POST", keepalive: true }).catch(() => undefined);
  }

  async #ask(path: string, options: RequestInit): Promise<Response> {
    const headers = { ...PROTOCOL_HEADERS, authorization: `Bearer ${this.#token}` };
    const response = await fetch(`./phones/${path}`, {
      ...options,
      headers,
      cache: options.method ? "no-store" : "default",
    });
    if (!response.ok) throw new Refused(response.status);
    return response;
  }
}
