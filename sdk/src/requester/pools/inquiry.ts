/** Decides which members of a pool to believe. See docs/reference/verification.md, "Spot checks in a pool". */
import { isLost } from "../../files/stored-output.ts";
import type { Address } from "../../protocol/primitives.ts";
import { isOutOfTime } from "../local/short-run.ts";
import type { TaskResult } from "../track/outputs.ts";
import { secret } from "../verify/secret.ts";
import type { WorkerCounts } from "../verify/tally.ts";
import { type Draw, takeRandom } from "./draws.ts";
import type { Opinions } from "./opinions.ts";
import { type Author, HERE, type Run, type Runs } from "./runs.ts";
import type { Doubt } from "./verdict.ts";

/** Authors that are heard about one task, at most, while no two agree. */
const MOST_AUTHORS = 4;
/**
 * Runs that must agree before a dissenter is named. Two can agree by chance if a program has few possible outputs, so a short task
 * is repeated more often.
 */
const AGREEING_RUNS = { short: 10, long: 4, shortSeconds: 60 } as const;
/** Rounds of sampling and redoing, each of which has brought new runs. A check that runs out of time is drawn anew. */
const MOST_ROUNDS = 12;

interface Parts {
  readonly runs: Runs;
  readonly opinions: Opinions;
  /** Undefined if results cannot be compared. */
  readonly agree: ((a: TaskResult, b: TaskResult) => boolean | Promise<boolean>) | undefined;
  readonly share: number;
  /** Those that were made while the job ran. */
  readonly draws?: readonly Draw[];
  /** Undefined for a deterministic program, whose run on this machine is the truth. */
  readonly stepsPerSecond: number | undefined;
}

/** Runs that agree with each other. */
type Camp = readonly Run[];

const authorsOf = (runs: readonly Run[]): Set<Author> => new Set(runs.map(({ author }) => author));
const membersOf = (authors: Iterable<Author>): Address[] => [...authors].filter((author) => author !== HERE);

/** A run that has resumed from a checkpoint prints and draws differently from an undisturbed one, so its dissent is no evidence. */
async function withoutResumedDissent(all: readonly Camp[]): Promise<{ camps: Camp[]; resumed: Run[] }> {
  const camps: Camp[] = [];
  const resumed: Run[] = [];
  for (const camp of all) {
    const results = await Promise.all(camp.map((run) => run.result()));
    if (all.length > 1 && results.every((result) => result?.resumed)) resumed.push(...camp);
    else camps.push(camp);
  }
  return { camps, resumed };
}

export class Inquiry {
  doubt: Doubt | undefined;
  /** Tasks on which two authors agree. */
  readonly confirmed: Set<number> = new Set();
  /** Members whose tasks all ran out of time, although another member finished one. */
  readonly slow: Set<Address> = new Set();
  /** Two results that disagree: of the task in doubt, or else of the last one on which runs differed. */
  disagreement: readonly [TaskResult, TaskResult] | undefined;
  /** Tasks whose runs cannot be compared, because the differing files of two of them have left storage. */
  readonly freed: Set<number> = new Set();
  readonly #parts: Parts;
  readonly #sampled = new Set<Address>();
  /** By task: how many runs it had when they last agreed. */
  readonly #agreed = new Map<number, number>();

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Samples, breaks ties and redoes tasks, until nothing is left to ask or nobody answers. */
  async run(): Promise<void> {
    await this.#decideAll();
    for (let round = 0; round < MOST_ROUNDS && ((await this.#redo()) || (await this.#sample())); round++) {
      await this.#decideAll();
    }
  }

  /** The run whose result is handed out: the job's own if its member is believed, else the first other one that ended. */
  async answerTo(task: number): Promise<{ readonly run: Run; readonly result: TaskResult } | undefined> {
    let late: Awaited<ReturnType<Inquiry["answerTo"]>>;
    for (const run of this.#parts.runs.of(task)) {
      const result = await run.result();
      if (result !== undefined && !isOutOfTime(result)) return { run, result };
      // A trial has a lower time limit than its job.
      if (result !== undefined && run.source !== "trial") late ??= { run, result };
    }
    return late;
  }

  /** The tasks whose members are not believed. */
  discarded(): number[] {
    const { runs } = this.#parts;
    return runs.ignored.size === 0
      ? []
      : [...runs.authored()].filter(([, author]) => runs.ignored.has(author)).map(([task]) => task);
  }

  /** By member, the tasks whose results it has contributed. */
  async contributions(): Promise<Map<Address, number[]>> {
    const { runs } = this.#parts;
    const byAuthor = new Map<Address, number[]>();
    for (const [task, own] of runs.authored()) {
      const author = runs.ignored.has(own) ? (await this.answerTo(task))?.run.author : own;
      if (author === undefined || author === HERE) continue;
      const tasks = byAuthor.get(author) ?? [];
      byAuthor.set(author, tasks);
      tasks.push(task);
    }
    return byAuthor;
  }

  /** Whether another author has confirmed one of a member's tasks. A member can see the tasks of a trial, so they do not count. */
  isChecked(member: Address, tasks: readonly number[]): boolean {
    return this.#parts.runs.vouched.has(member) || tasks.some((task) => this.#hasPassed(member, task));
  }

  /** How many of a member's tasks have passed a check, and how many nobody has confirmed. */
  countsOf(member: Address, tasks: readonly number[]): WorkerCounts {
    const passed = tasks.filter((task) => this.#hasPassed(member, task)).length;
    return { passed, unchecked: tasks.filter((task) => !this.confirmed.has(task)).length };
  }

  #hasPassed(member: Address, task: number): boolean {
    return this.confirmed.has(task) && this.#checksOf(member, task).length > 0;
  }

  #checksOf(member: Address, task: number): Run[] {
    return this.#parts.runs.of(task).filter(({ author, source }) => author !== member && source !== "trial");
  }

  /** A slow machine runs out of time without lying. A deterministic program has no time limit. */
  #isComparable(result: TaskResult | undefined): result is TaskResult {
    return result !== undefined && (this.#parts.stepsPerSecond === undefined || !isOutOfTime(result));
  }

  async #sample(): Promise<boolean> {
    const { share, agree } = this.#parts;
    if (share === 0 || agree === undefined || this.doubt !== undefined) return false;
    const samples = [...(await this.contributions())].map(([member, own]) => this.#sampleOf(member, own));
    return (await Promise.all(samples)).includes(true);
  }

  async #sampleOf(member: Address, own: readonly number[]): Promise<boolean> {
    const { opinions, share, stepsPerSecond } = this.#parts;
    // A new run would be paid for, and would then count against outputs that were only freed.
    if (own.some((task) => this.freed.has(task))) return false;
    const isChecked = this.isChecked(member, own);
    const open = own.filter((task) => !this.confirmed.has(task));
    const missing = Math.round(share * own.length) - (own.length - open.length);
    const late = this.#lateAmong(member, open);
    // Earlier checks may have filled the member's share, which must not make its last results safe.
    const owed = late === undefined ? 0 : Math.floor(share * late.length + secret());
    let tasks = await this.#draw(late ?? open, Math.max(missing, owed, isChecked ? 0 : 1));
    // A trial may have confirmed all that the member has finished.
    if (tasks.length === 0 && !isChecked) tasks = await this.#draw([...own], 1);
    if (tasks.length === 0) return !isChecked && this.#checkTimeLimit(member, own);
    const ask = (some: readonly number[], mayAnswer: (author: Author) => boolean): Promise<boolean> =>
      opinions.ask({ purpose: "check", tasks: some, mayAnswer });
    if (stepsPerSecond === undefined) return ask(tasks, (author) => author === HERE);
    // Native tasks may be too much for this machine, so it runs only a member's one indispensable check.
    if (await ask(tasks, (author) => author !== member && author !== HERE)) return true;
    return !isChecked && ask(tasks.slice(0, 1), (author) => author === HERE);
  }

  /** The tasks that no confirmed draw could have chosen, once for each member. Undefined if those are all of them, or none. */
  #lateAmong(member: Address, open: readonly number[]): number[] | undefined {
    if (this.#sampled.has(member)) return undefined;
    this.#sampled.add(member);
    const { draws = [] } = this.#parts;
    const own = draws.filter(({ members }) => members.includes(member));
    const confirmed = own.filter(({ tasks }) => tasks.every((task) => this.confirmed.has(task)));
    const passed = new Set(confirmed.flatMap(({ among }) => among));
    const late = open.filter((task) => !passed.has(task));
    return late.length > 0 && late.length < open.length ? late : undefined;
  }

  /** Has another member run one task of a member whose tasks all ran out of time. */
  async #checkTimeLimit(member: Address, own: readonly number[]): Promise<boolean> {
    const checks = own.flatMap((task) => this.#checksOf(member, task));
    for (const run of checks) if (this.#isComparable(await run.result())) this.slow.add(member);
    if (checks.length > 0) return false;
    const tasks = [takeRandom([...own])];
    const mayAnswer = (author: Author): boolean => author !== member && author !== HERE;
    return this.#parts.opinions.ask({ purpose: "check", tasks, mayAnswer });
  }

  /** Random tasks, as far as their results can be compared. */
  async #draw(open: number[], count: number): Promise<number[]> {
    const drawn: number[] = [];
    while (drawn.length < count && open.length > 0) {
      const task = takeRandom(open);
      if (this.#isComparable(await this.#parts.runs.of(task)[0]?.result())) drawn.push(task);
    }
    return drawn.sort((a, b) => a - b);
  }

  async #redo(): Promise<boolean> {
    const tasks: number[] = [];
    for (const task of this.discarded()) if ((await this.answerTo(task)) === undefined) tasks.push(task);
    return tasks.length > 0 && this.#parts.opinions.ask({ purpose: "redo", tasks, mayAnswer: () => true });
  }

  /** Dissenters are named only if every difference can be decided. Otherwise the program is the likelier cause. */
  async #decideAll(): Promise<void> {
    const { runs, agree } = this.#parts;
    if (agree === undefined || this.doubt !== undefined) return;
    const outvoted: Address[] = [];
    for (let known = -1; known !== runs.ignored.size && this.doubt === undefined;) {
      known = runs.ignored.size;
      for (const task of runs.repeatedTasks) {
        const decision = await this.#decide(task);
        if ("outcome" in decision) {
          this.doubt =
            decision.outcome === "disputed" ? { ...decision, suspects: [...outvoted, ...decision.suspects] } : decision;
          for (const member of outvoted) if (!runs.violations.has(member)) runs.ignored.delete(member);
          break;
        }
        for (const member of decision) runs.ignored.add(member);
        outvoted.push(...decision);
      }
    }
  }

  /** @returns The members that were outvoted on a task, or why nobody was. */
  async #decide(task: number): Promise<Address[] | Doubt> {
    const { runs, opinions, stepsPerSecond } = this.#parts;
    const ask = (count: number, mayAnswer: (author: Author) => boolean): Promise<boolean> =>
      opinions.ask({ purpose: "tiebreak", tasks: Array<number>(count).fill(task), mayAnswer });
    const key = (): number => runs.of(task).length + 2 ** 20 * runs.ignored.size;
    if (this.#agreed.get(task) === key()) return [];
    this.confirmed.delete(task);
    for (;;) {
      const found = await this.#campsOf(task);
      if (found === undefined) {
        this.freed.add(task);
        this.#agreed.set(task, key());
        return [];
      }
      const { camps, resumed } = await withoutResumedDissent(found);
      // Any member can claim to have resumed, so a reader that wants checks cannot take such a result on trust.
      if (this.#parts.share > 0 && resumed.some(({ source }) => source === "job"))
        return { outcome: "disputed", task, suspects: [], isResumed: true };
      const [best = [], ...others] = camps;
      const [majority, dissenters] = [authorsOf(best), authorsOf(others.flat())];
      if (others.length === 0) {
        const agreeing = camps.length > 0 ? majority : await this.#lateAuthorsOf(task);
        if (agreeing.size > 1) this.confirmed.add(task);
        for (const member of majority.has(HERE) ? membersOf(majority) : []) runs.vouched.add(member);
        this.#agreed.set(task, key());
        return [];
      }
      const [one, other] = await Promise.all([best[0]?.result(), others[0]?.[0]?.result()]);
      this.disagreement = one && other && [one, other];
      if (stepsPerSecond === undefined)
        return membersOf(authorsOf(camps.filter((camp) => !authorsOf(camp).has(HERE)).flat()));
      const all = runs.of(task);
      const heard = authorsOf(camps.flat());
      const disputed = { outcome: "disputed", task, suspects: membersOf(heard) } as const;
      const unsteady = [...heard].filter((author) => camps.filter((camp) => authorsOf(camp).has(author)).length > 1);
      // One member that disagrees with itself may be faulty, or may recognize checks.
      if (unsteady.length > 1 || unsteady.includes(HERE)) return { outcome: "unreproducible", task };
      if (majority.size > 1 && others.every((camp) => authorsOf(camp).size < majority.size)) {
        if (dissenters.has(HERE)) return { outcome: "unreproducible", task };
        const steady = best.filter(({ author }) => !dissenters.has(author));
        const witnesses = authorsOf(steady);
        // A member that disagrees with itself helps to outvote nobody else.
        if (witnesses.size === 1 && dissenters.size > 1) return disputed;
        const seconds = Number((await best[0]?.result())?.steps) / stepsPerSecond;
        const wanted = seconds < AGREEING_RUNS.shortSeconds ? AGREEING_RUNS.short : AGREEING_RUNS.long;
        if (steady.length >= wanted) return membersOf(dissenters);
        if (all.length < 3 * wanted && (await ask(wanted - steady.length, (author) => witnesses.has(author)))) continue;
        return disputed;
      }
      const asked = authorsOf(all);
      if (heard.size < MOST_AUTHORS && (await ask(1, (author) => !asked.has(author)))) continue;
      // Nobody contradicts the only author.
      if (heard.size === 1) return { outcome: "unreproducible", task };
      // Without a majority, each author shows whether it agrees with itself.
      const once = [...heard].filter((author) => all.filter((run) => run.author === author).length === 1);
      if ((await Promise.all(once.map((one) => ask(1, (author) => author === one)))).includes(true)) continue;
      return disputed;
    }
  }

  /** The authors for which a task exceeded the job's time limit. A trial has a lower one. */
  async #lateAuthorsOf(task: number): Promise<Set<Author>> {
    const late = new Set<Author>();
    for (const run of this.#parts.runs.of(task)) {
      const result = await run.result();
      if (run.source !== "trial" && result !== undefined && isOutOfTime(result)) late.add(run.author);
    }
    return late;
  }

  /** The comparable runs of a task, grouped by agreement, the camp with the most authors first. Undefined if files are gone. */
  async #campsOf(task: number): Promise<Camp[] | undefined> {
    const { runs, agree } = this.#parts;
    let camps: { run: Run; result: TaskResult }[][] = [];
    for (const run of runs.of(task)) {
      const result = await run.result();
      if (!this.#isComparable(result)) continue;
      const joined = new Set<(typeof camps)[number]>();
      try {
        for (const camp of camps) {
          for (const other of camp) if (!joined.has(camp) && (await agree?.(other.result, result))) joined.add(camp);
        }
      } catch (error) {
        if (isLost(error)) return undefined;
        throw error;
      }
      camps = [...camps.filter((camp) => !joined.has(camp)), [...[...joined].flat(), { run, result }]];
    }
    return camps.map((camp) => camp.map(({ run }) => run)).sort((a, b) => authorsOf(b).size - authorsOf(a).size);
  }
}
