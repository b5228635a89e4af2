// What to post next for one long task, and which of its checkpoints are still needed. Pure.
import type { Owner, Tally, Vote } from "./tally.ts";

/** Jobs that may end without a usable result for one segment before its task is given up. */
const MAX_ATTEMPTS = 5;
/** Owners that are asked to confirm one segment before it is left unconfirmed. */
const MAX_DRAWS = 8;
/** Segments that a task may run ahead of a pending confirmation. They are lost if that finds a wrong result. */
export const MAX_AHEAD = 8;
/** Segments that are computed again at most to restore a lost checkpoint. */
const MAX_RESTORED = 8;
/** How far back segments are confirmed late, once an owner is available: the larger of the two. */
const CATCH_UP = { segments: 10, bytes: 2 ** 29 } as const;

/** One posting of a segment. */
export interface Attempt {
  /** The owner that was drawn for it, if it is a confirmation. */
  readonly confirmer: Owner | undefined;
  /** `contested`: revealed, and its dispute may still end soon. `over`: nothing more is expected of it, also if it has stalled. */
  readonly stage: "waiting" | "working" | "contested" | "over";
  /** Whether it lapsed while its confirmer was working on other segments of the run. */
  readonly wasCrowdedOut: boolean;
  /** Whether another owner than its confirmer has claimed in its job. */
  readonly hadIntruder: boolean;
}

export interface Step {
  readonly attempts: readonly Attempt[];
  readonly tally: Tally<Vote>;
  /** Bytes of its output. */
  readonly bytes: number;
}

export interface Rules {
  /** The owners that can be drawn. Undefined if the run does not confirm its segments. */
  readonly available: readonly Owner[] | undefined;
  /** Segments that may await finality at a time. */
  readonly maxUnsettled: number;
  /** Whether the first segment may be posted again if it has no result. */
  readonly mayRestart: boolean;
  /** Whether all copies of a segment's checkpoint are known to be gone. */
  readonly isLost?: (segment: number) => boolean;
}

export interface Schedule {
  /** Segments to post, by their number. A confirmation has the owners to draw from. */
  readonly posts: readonly { readonly segment: number; readonly candidates?: readonly Owner[] }[];
  /** Whether a confirmation is still to come, and may change the task's result. */
  readonly isConfirming: boolean;
  /** Whether the last step has no result, and no further attempt is allowed. */
  readonly isExhausted: boolean;
  /** The first segment that may have to be computed again for a confirmation or a check. */
  readonly firstOpen: number;
}

export const isLive = ({ stage }: Attempt): boolean => stage === "waiting" || stage === "working";
export const isFinal = ({ leading }: Tally<Vote>): boolean => leading.some(({ final }) => final);
const isContested = ({ leading }: Tally<Vote>): boolean =>
  leading.length > 0 && leading.every((vote) => vote.isContested);
const votesOf = ({ tally }: Pick<Step, "tally">): Vote[] => [...tally.leading, ...tally.dissenting];

/** The first segment within a multiple of {@link CATCH_UP} from the end. */
function catchUpFrom(steps: readonly Step[], multiple: number): number {
  let bytes = 0;
  const beyond = steps.findLastIndex((step, at) => {
    bytes += step.bytes;
    return steps.length - at > multiple * CATCH_UP.segments && bytes > multiple * CATCH_UP.bytes;
  });
  return beyond + 1;
}

export function candidatesFor(step: Omit<Step, "bytes">, available: readonly Owner[]): Owner[] {
  const draws = step.attempts.filter(({ confirmer, wasCrowdedOut }) => confirmer !== undefined && !wasCrowdedOut);
  if (draws.length >= MAX_DRAWS) return [];
  const voters = new Set(votesOf(step).map(({ owner }) => owner));
  const others = available.filter((owner) => !voters.has(owner));
  // With a new draw, a forger could block honest confirmers until one of its own is drawn.
  const blocked = step.attempts.findLast(({ confirmer }) => confirmer !== undefined);
  const same = others.filter((owner) => blocked?.hadIntruder === true && owner === blocked.confirmer);
  if (same.length > 0) return same;
  if (others.length > 0 || step.tally.dissenting.length > 0) return others;
  // On a small network, the only other owner may have audited the segment. That counts once it is drawn.
  return available.filter((owner) => owner !== step.tally.leading[0]?.owner);
}

/** The earliest segments whose confirmation is running or can be posted. */
function pendingOf(steps: readonly Step[], available: readonly Owner[]) {
  const pending: { segment: number; candidates: readonly Owner[]; isSuspect: boolean }[] = [];
  const from = catchUpFrom(steps, 1);
  for (const [segment, step] of steps.entries()) {
    const { isDecided, isSuspect } = step.tally;
    if (isDecided || votesOf(step).length === 0) continue;
    const isRunning = step.attempts.some((attempt) => attempt.confirmer !== undefined && isLive(attempt));
    const candidates = isRunning || segment < from ? [] : candidatesFor(step, available);
    if (!isRunning && candidates.length === 0) continue;
    pending.push({ segment, candidates, isSuspect });
    if (pending.length === MAX_AHEAD) break;
  }
  return pending;
}

/** @param steps The task's segments so far. The last one has no result, unless it ends the task. */
export function schedule(steps: readonly Step[], { available, maxUnsettled, mayRestart, isLost }: Rules): Schedule {
  const pending = available === undefined ? [] : pendingOf(steps, available);
  const last = steps.length - 1;
  const mayRepeat = (segment: number): boolean => {
    const made = steps[segment]?.attempts.filter(({ confirmer }) => confirmer === undefined) ?? [];
    return made.length < MAX_ATTEMPTS && (segment > 0 || mayRestart);
  };
  const isIdle = (segment: number): boolean => steps[segment]?.attempts.every(({ stage }) => stage === "over") === true;
  const lacksResult = isIdle(last) && votesOf(steps[last] as Step).length === 0;

  const posts: Schedule["posts"][number][] = [];
  const head = steps.findLastIndex(({ tally }) => tally.leading.length > 0);
  if (head >= 0 && isContested((steps[head] as Step).tally)) {
    // A silent worker can drag its dispute out for hours.
    if (pending.length === 0 && isIdle(head) && mayRepeat(head)) posts.push({ segment: head });
  } else if (lacksResult && mayRepeat(last)) {
    const unsettled = steps.slice(0, last).filter(({ tally }) => !isFinal(tally)).length;
    const isHeld = pending.some(({ segment, isSuspect }) => isSuspect || last - segment > MAX_AHEAD);
    if (!isHeld && unsettled < maxUnsettled) posts.push({ segment: last });
  }
  posts.push(...pending.filter(({ candidates }) => candidates.length > 0));

  let firstRestored = steps.length;
  const possible = posts.flatMap((post) => {
    let segment = post.segment;
    while (segment > 0 && isLost?.(segment - 1)) segment--;
    if (segment === post.segment || post.segment - segment > MAX_RESTORED) return post;
    firstRestored = Math.min(firstRestored, segment);
    // A confirmation stores the checkpoint too.
    if (!isIdle(segment) || posts.some((other) => other.segment === segment)) return [];
    return mayRepeat(segment) ? { segment } : post;
  });

  // Twice as far, because a restart moves the end back.
  const keptFrom = available === undefined ? steps.length : catchUpFrom(steps, 2);
  const open = steps.findIndex(
    ({ tally }, at) => at >= keptFrom && !(tally.isDecided && tally.leading.every(({ final }) => final)),
  );
  return {
    posts: possible,
    isConfirming: pending.length > 0,
    isExhausted: lacksResult && !mayRepeat(last),
    firstOpen: Math.min(firstRestored, open < 0 ? steps.length : open),
  };
}
