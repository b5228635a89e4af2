import type { Estimate } from "@conun/sdk";
import type { LikelySecret } from "@conun/sdk/internal";
import { effect, signal } from "@preact/signals";
import { type Brought, type Draft, mergeFiles, withoutPreset } from "../../core/new-draft.ts";
import type { Seen } from "../../core/new-inputs.ts";
import { randomName } from "../../core/random.ts";
import { network } from "../../data/network.ts";
import { keep, keepDraft, readKept, type Sending } from "./kept.ts";
import type { News, Problem, Tried } from "./messages.ts";
import { WishFailed, Workshop } from "./workshop.ts";

/** How far the first tasks are that are tried here. */
export interface Trial {
  readonly state: "making" | "engine" | "running" | "long" | "done" | "failed";
  /** Steps after which a task that takes long is given up. */
  readonly mostSteps?: bigint;
  readonly language?: "javascript" | "python" | "ruby";
  readonly seen?: Seen;
  readonly tried: readonly Tried[];
  /** What the job would cost; that of the draft before while there is no newer one. */
  readonly estimate?: Estimate;
  readonly problem?: Problem;
}

/** Milliseconds without a change after which a draft is tried and kept. */
const PAUSE_MS = 600;

/** The draft that somebody works on, tried again after each change. */
export class Desk {
  readonly draft = signal<Draft | undefined>(undefined);
  readonly trial = signal<Trial>({ state: "making", tried: [] });
  /** What an earlier visit may have posted. */
  readonly sending = signal<Sending | undefined>(undefined);
  /** Name of a file that was brought as a program and is none. */
  readonly refused = signal<string | undefined>(undefined);
  /** What the latest trial found in the program, its files and the inputs. */
  readonly secrets = signal<readonly LikelySecret[]>([]);
  /** The findings that the user means to send. */
  readonly intendedSecrets = signal<readonly LikelySecret[]>([]);
  /** Paths that the last addition had in common with earlier files. */
  readonly overwritten = signal<{ readonly part: "data" | "inputs"; readonly paths: readonly string[] } | undefined>(
    undefined,
  );
  /** Whether the last drop had files that cannot be read. */
  readonly isDropUnreadable = signal(false);
  /** Whether the reader wants a job that may cost all it can for nothing. */
  readonly isSure = signal(false);
  /** What the reader had made before something else took its place. */
  readonly replaced = signal<Draft | undefined>(undefined);
  /** While it is posted, nothing of it changes. */
  readonly isPosting = signal(false);
  readonly workshop = new Workshop();
  key: string = randomName();
  /** Changes with the program and its files. */
  version = 0;
  #trying = new AbortController();
  /** What this browser has of the draft already. */
  #kept: Draft | undefined;
  /** What was put here ready-made, as long as nobody has changed it. */
  #put: Draft | undefined;
  readonly #stop: () => void;

  constructor() {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const unfollow = effect(() => {
      const draft = this.draft.value;
      const at = network();
      clearTimeout(timer);
      if (draft === undefined) return;
      this.#trying.abort();
      this.trial.value = { ...this.trial.peek(), state: "making" };
      timer = setTimeout(() => {
        void keepDraft(draft, this.#kept);
        this.#kept = draft;
        void this.#try(draft, at);
      }, PAUSE_MS);
    });
    this.#stop = () => {
      unfollow();
      clearTimeout(timer);
    };
  }

  /** Goes on where an earlier visit stopped. Says whether there was one. */
  async restore(): Promise<boolean> {
    const { draft, key, sending } = await readKept();
    if (key === undefined) void keep({ key: this.key });
    else this.key = key;
    this.sending.value = sending;
    this.#kept = draft;
    if (draft !== undefined) this.change(draft);
    return draft !== undefined;
  }

  change(next: Partial<Draft>): void {
    const before = this.draft.peek();
    const kept = before !== undefined && next.program !== undefined ? withoutPreset(before) : before;
    const draft = { ...kept, ...next } as Draft;
    if (draft.program !== before?.program || draft.data !== before.data) this.version++;
    if (Object.keys(next).some((part) => part !== "title")) this.isSure.value = false;
    if (draft.data !== before?.data || draft.inputs !== before.inputs) this.overwritten.value = undefined;
    this.draft.value = draft;
  }

  /** Adds data files or input files to those that were chosen before. */
  addFiles(part: "data" | "inputs", added: readonly Brought[]): void {
    const { data = [], inputs } = this.draft.peek() ?? {};
    const known = part === "data" ? data : inputs?.from === "files" ? inputs.files : [];
    const { files, overwritten } = mergeFiles(known, added);
    if (part === "data") this.change({ data: files });
    // Two folders of samples often have the same file names, and replacing an input would drop its task.
    else if (overwritten.length === 0) this.change({ inputs: { from: "files", files } });
    this.overwritten.value = { part, paths: overwritten };
  }

  /** Puts something ready-made here. What the reader had made before can be brought back, whatever follows. */
  replace(next: Partial<Draft>): void {
    const before = this.draft.peek();
    if (before !== this.#put) this.replaced.value = before;
    this.change(next);
    this.#put = this.draft.peek();
  }

  bringBack(): void {
    const { value } = this.replaced;
    this.replaced.value = undefined;
    if (value !== undefined) this.change(value);
  }

  /** What is posted from now on is another job. */
  renew(): void {
    this.key = randomName();
    this.sending.value = undefined;
    this.intendedSecrets.value = [];
    void keep({ key: this.key, sending: undefined });
  }

  close(): void {
    this.#stop();
    this.#trying.abort();
    this.workshop.close();
  }

  /** Tries the present draft once more. */
  retry(): void {
    const draft = this.draft.peek();
    if (draft !== undefined) this.draft.value = { ...draft };
  }

  async #try(draft: Draft, at: ReturnType<typeof network>): Promise<void> {
    const trying = new AbortController();
    this.#trying = trying;
    const { estimate: before } = this.trial.peek();
    const show = (next: Partial<Trial>): void => {
      if (!trying.signal.aborted) this.trial.value = { ...this.trial.peek(), ...next };
    };
    this.trial.value = { state: "making", tried: this.trial.peek().tried, ...(before && { estimate: before }) };
    let tried: readonly Tried[] = [];
    const hear = (news: News): void => {
      if (news.news === "secrets") this.secrets.value = news.secrets;
      if (news.news === "seen") show({ seen: news.seen });
      if (news.news === "engine") show({ state: "engine", language: news.language });
      if (news.news === "running") show({ state: "running" });
      if (news.news === "long") show({ state: "long", mostSteps: news.mostSteps });
      if (news.news !== "tried") return;
      tried = [...tried, news.tried];
      show({ tried });
    };
    try {
      const wish = { wish: "try", draft, network: at, version: this.version, key: this.key } as const;
      show({ state: "done", estimate: await this.workshop.fulfil(wish, hear, trying.signal), tried });
    } catch (error) {
      if (trying.signal.aborted) return;
      const problem: Problem =
        error instanceof WishFailed
          ? error.problem
          : { problem: "sdk", code: "", message: error instanceof Error ? error.message : String(error), hint: "" };
      show({ state: "failed", problem, tried: [] });
    }
  }
}
