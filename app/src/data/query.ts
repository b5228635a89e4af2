import { backoffDelay, setBounded } from "@conun/sdk/internal";
import { type ReadonlySignal, signal } from "@preact/signals";
import { useEffect, useMemo, useRef } from "preact/hooks";
import { isSilent, setClock } from "./head.ts";
import { network } from "./network.ts";
import { beat } from "./now.ts";

/** What is known of something that is asked again and again. */
export interface Known<T> {
  /** The last answer, kept while a newer one cannot be had. */
  readonly data: T | undefined;
  /** Why the last request gave none; undefined once one does. */
  readonly error: unknown;
  /** Milliseconds since 1970 of the last answer. */
  readonly at: number | undefined;
  /** Whether that is of an earlier visit, and stands in until the first one of this. */
  readonly isRecalled?: boolean;
}

export interface Query<T> {
  readonly known: ReadonlySignal<Known<T>>;
  /** Asks at once. */
  readonly reload: () => void;
}

export interface QueryOptions {
  /** Milliseconds between two requests; asked once if left out. */
  readonly every?: number | undefined;
  /**
   * Whether the last answer is kept on this device, so that there is something to see at once, and without a
   * connection. For the few things that people look at first.
   */
  readonly stays?: boolean;
}

const UNKNOWN: Known<never> = { data: undefined, error: undefined, at: undefined };
const MOST_KEPT = 60;
const LONGEST_WAIT = 60_000;
/** Milliseconds between two times that an answer is kept on the device. */
const STAYS_MS = 60_000;
/** Milliseconds without an answer after which that of the last visit is shown, and after which the chain is looked at. */
const RECALL_MS = 300;
const SLOW_MS = 3_000;
const SILENCE = { code: "CHAIN_UNAVAILABLE" } as const;

/** The last answers, so that going back shows a page at once. The oldest go first. */
const kept = new Map<string, Known<unknown>>();

/**
 * Asks while the page is looked at: again after `every`, more rarely while nobody answers, at once when the page or the
 * connection is back.
 *
 * @param key What is asked, with all that the answer depends on; undefined asks nothing.
 */
export function useQuery<T>(
  key: string | undefined,
  load: (signal: AbortSignal) => Promise<T>,
  { every, stays = false }: QueryOptions = {},
): Query<T> {
  const whole = key === undefined ? undefined : `${network().id} ${key}`;
  // An answer may change how often it is asked for: that begins nothing anew.
  const pace = useRef(every);
  pace.current = every;
  const asked = useMemo(() => {
    const known = signal<Known<T>>(((whole && kept.get(whole)) as Known<T> | undefined) ?? UNKNOWN);
    let run: (() => void) | undefined;
    const start = (): (() => void) => {
      if (whole === undefined) return () => undefined;
      const over = new AbortController();
      let timer: ReturnType<typeof setTimeout> | undefined;
      let failures = 0;
      let busy = false;
      let stored = 0;
      const plan = (): void => {
        const wait = pace.current;
        if (over.signal.aborted || document.hidden || (wait === undefined && failures === 0)) return;
        const slower = failures === 0 ? 0 : backoffDelay(failures - 1, 2_000, LONGEST_WAIT);
        // What is asked at the same pace is asked at the same moment, and shares one reading of the chain.
        timer = setTimeout(
          ask,
          Math.max(wait === undefined ? 0 : Math.ceil(wait - (performance.now() % wait)), slower),
        );
      };
      const recall = async (): Promise<void> => {
        if (!stays || known.value.data !== undefined) return;
        const seen = (await (await import("./last-seen.ts")).recallSeen(whole)) as Known<T> | undefined;
        if (seen && known.value.data === undefined) known.value = { ...known.value, ...seen, isRecalled: true };
      };
      const ask = async (): Promise<void> => {
        if (busy || over.signal.aborted) return;
        busy = true;
        clearTimeout(timer);
        void setClock();
        const soon = setTimeout(() => recall().catch(() => undefined), RECALL_MS);
        // The SDK tries for a minute before it gives up: the reader is told meanwhile.
        const slow = setInterval(async () => {
          if (document.hidden) return;
          const before = known.value.at;
          if ((await isSilent()) && busy && known.value.at === before) known.value = { ...known.value, error: SILENCE };
        }, SLOW_MS);
        try {
          const data = await load(over.signal);
          if (over.signal.aborted) return;
          failures = 0;
          beat();
          known.value = { data, error: undefined, at: Date.now() };
          setBounded(kept, whole, known.value, MOST_KEPT);
          if (stays && Date.now() - stored > STAYS_MS) {
            stored = Date.now();
            void import("./last-seen.ts").then(({ keepSeen }) => keepSeen(whole, { data, at: stored }));
          }
        } catch (error) {
          if (over.signal.aborted) return;
          failures++;
          await recall();
          if (over.signal.aborted) return;
          known.value = { ...known.value, error };
        } finally {
          busy = false;
          clearTimeout(soon);
          clearInterval(slow);
        }
        plan();
      };
      const back = (): void => {
        if (!document.hidden && (pace.current !== undefined || failures > 0)) void ask();
      };
      document.addEventListener("visibilitychange", back);
      addEventListener("online", back);
      run = () => void ask();
      void ask();
      return () => {
        over.abort();
        clearTimeout(timer);
        document.removeEventListener("visibilitychange", back);
        removeEventListener("online", back);
      };
    };
    return { known, start, reload: () => run?.() };
    // `load` belongs to the key: whoever asks something else names another one.
  }, [whole, stays]);
  useEffect(asked.start, [asked]);
  return asked;
}
