/** Decides which results of a running job are checked, and when. See docs/reference/verification.md, "Spot checks in a pool". */
import type { Address } from "../../protocol/primitives.ts";
import { CHECKED_SHARE } from "../verify/sampling.ts";
import { secret } from "../verify/secret.ts";

/** Each draw is a job with its own transactions, so a running job has only a few. */
const PARTS = { most: 8, leastTasks: 25 } as const;
const TRUSTED_ROUNDS = { least: 2, most: 6, checksEach: 10 } as const;

/** By member, the tasks whose results have arrived. */
export type Arrived = ReadonlyMap<Address, readonly number[]>;

export interface Draw {
  readonly tasks: readonly number[];
  /** Their authors, which must not answer. */
  readonly members: readonly Address[];
  /** The tasks that they were drawn from. */
  readonly among: readonly number[];
}

export interface DrawRule {
  /** The numbers of results after which checks are drawn, ascending. */
  readonly rounds: readonly number[];
  /** Set if the job does not wait for its checks. */
  readonly background?: true;
  /** @param earlier The draws whose checks were started. */
  draw(arrived: Arrived, earlier: readonly Draw[], round: number): Draw[];
}

/** Removes a random task from a list that is not empty. */
export function takeRandom(tasks: number[]): number {
  const at = Math.floor(secret() * tasks.length);
  const task = tasks[at] as number;
  tasks[at] = tasks.at(-1) as number;
  tasks.pop();
  return task;
}

function drawAmong(among: readonly number[], count: number, members: readonly Address[]): Draw[] {
  const open = [...among];
  const tasks = Array.from({ length: Math.min(count, open.length) }, () => takeRandom(open));
  return tasks.length === 0 ? [] : [{ tasks: tasks.sort((a, b) => a - b), members, among }];
}

/** A check is public, so it is drawn only from results that are revealed, and tells a member nothing about its later ones. */
export function shareOfEachMember(taskCount: number, share: number): DrawRule {
  const part = Math.max(PARTS.leastTasks, 1 / share, taskCount / PARTS.most);
  return {
    rounds: Array.from({ length: Math.ceil(taskCount / part) - 1 }, (_, round) => (round + 1) * part),
    draw(arrived, earlier) {
      const passed = new Set(earlier.flatMap(({ among }) => among));
      return [...arrived].flatMap(([member, own]) => {
        const fresh = own.filter((task) => !passed.has(task));
        const count = Math.floor(share * fresh.length);
        return drawAmong(fresh.slice(0, Math.round(count / share)), count, [member]);
      });
    },
  };
}

/**
 * For a trusted lab. The last draw comes early enough for its checks to end before the job. The members that were checked
 * least are drawn from, and the other half of them answers.
 */
export function shareOfJob(taskCount: number): DrawRule {
  const total = Math.floor(CHECKED_SHARE * taskCount);
  const { least, most, checksEach } = TRUSTED_ROUNDS;
  const count = total === 0 ? 0 : Math.min(most, Math.max(least, Math.floor(total / checksEach)));
  return {
    background: true,
    rounds: Array.from({ length: count }, (_, round) => taskCount * ((round + 1) / (count + 1)) ** 2),
    draw(arrived, earlier, round) {
      const drawn = new Set(earlier.flatMap(({ tasks }) => tasks));
      const chosen = [...arrived]
        .map(([member, own]) => ({ member, own, open: own.filter((task) => !drawn.has(task)) }))
        .sort((a, b) => b.open.length / b.own.length - a.open.length / a.own.length || b.own.length - a.own.length)
        .slice(0, Math.ceil(arrived.size / 2));
      const missing = Math.ceil(((round + 1) * total) / count) - drawn.size;
      const members = chosen.map(({ member }) => member);
      const among = chosen.flatMap(({ open }) => open);
      return drawAmong(among, missing, members);
    },
  };
}
