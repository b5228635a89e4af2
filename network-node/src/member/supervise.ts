import { setTimeout as sleep } from "node:timers/promises";
import { untilAborted } from "@conun/cli-kit/internal";
import { describeError } from "@conun/sdk";
import { backoffDelay } from "@conun/sdk/internal";
import type { Logger } from "../log.ts";

/** Something that runs until it is stopped, or is lost. */
export interface Running {
  /** Resolves with the reason if it ends by itself. */
  readonly lost: Promise<unknown>;
  stop(): Promise<void>;
}

/** A reason for `lost` that does not count as a crash. */
export class PlannedRestart extends Error {}

/** A part of a member, which is started again whenever it is lost. */
export interface Supervised<T extends Running> {
  /** Undefined while it is started again. */
  readonly current: T | undefined;
  /** How often it was lost. */
  readonly crashes: number;
  /** Why it does not run; undefined while it does. */
  readonly problem: string | undefined;
  /** Stops it for as long as some work takes; it is started again afterwards. Throws if it does not run. */
  pause(work: () => Promise<void>): Promise<void>;
  stop(): Promise<void>;
}

/** Milliseconds before it is started again: twice as many each time, and the first again once it has run for the last. */
const PAUSE = { first: 500, last: 30_000 } as const;

/** Starts a part, and keeps it running. Throws if it does not start the first time. */
export async function supervise<T extends Running>(
  name: string,
  start: (signal: AbortSignal) => Promise<T>,
  { logger, signal }: { readonly logger: Logger; readonly signal: AbortSignal },
): Promise<Supervised<T>> {
  const ending = new AbortController();
  const state = {
    current: (await start(signal)) as T | undefined,
    crashes: 0,
    problem: undefined as string | undefined,
  };
  const fail = (error: unknown): void => {
    if (ending.signal.aborted) return;
    state.problem = describeError(error).message;
    logger.warn(`the ${name} is started again: ${state.problem}`);
  };
  let interrupt: ((work: () => Promise<void>) => void) | undefined;
  const watch = async (): Promise<void> => {
    for (let retries = 0; !ending.signal.aborted; retries++) {
      const [running, since] = [state.current, performance.now()];
      if (running !== undefined) {
        const { work, why } = await new Promise<{ work?: () => Promise<void>; why?: unknown }>((resolve) => {
          interrupt = (work) => resolve({ work });
          void Promise.race([running.lost, untilAborted(ending.signal)]).then((why) => resolve({ why }));
        });
        interrupt = undefined;
        if (work === undefined) fail(why);
        state.current = undefined;
        await running.stop().catch(fail);
        if (work !== undefined) await work();
        else if (!ending.signal.aborted && !(why instanceof PlannedRestart)) state.crashes++;
        if (work !== undefined || performance.now() - since > PAUSE.last) retries = 0;
      }
      try {
        await sleep(backoffDelay(retries, PAUSE.first, PAUSE.last), undefined, { signal: ending.signal });
        state.current = await start(ending.signal);
        state.problem = undefined;
        logger.info(`the ${name} runs again`);
      } catch (error) {
        fail(error);
      }
    }
    await state.current?.stop();
  };
  const watching = watch();
  const stop = (): Promise<void> => {
    ending.abort();
    return watching;
  };
  const pause = (work: () => Promise<void>): Promise<void> =>
    new Promise((resolve, reject) => {
      if (interrupt === undefined) reject(new Error(`Its ${name} does not run just now.`));
      else interrupt(() => work().then(resolve, reject));
    });
  return Object.assign(state, { pause, stop });
}
