import { inputRegion, parseInputRegion, type TaskInput as Task } from "@conun/vm";
import { hexlify, randomBytes } from "ethers";
import { failure } from "../../errors/failure.ts";
import { checkPrivateOption } from "../../private/option.ts";
import type { JobSeed } from "../../storage/publish/seeds.ts";
import type { Conun } from "../conun.ts";
import type { MapOptions } from "../options.ts";
import { requireNoSecretInput } from "../plan/input-secrets.ts";
import { namesLocalFiles, type TaskInput, toTask } from "../plan/inputs.ts";
import type { LoadedProgram, Program } from "../plan/program.ts";
import { warn } from "../request/accept.ts";
import { runJob } from "../run/run-job.ts";
import type { RunEvent } from "../run/types.ts";
import { StreamEngine } from "./engine.ts";
import type {
  ScheduledStart,
  StreamListeners,
  StreamParts,
  StreamResult,
  StreamRunner,
  StreamSummary,
} from "./types.ts";

/** As for `map`. The budget is for the whole stream, and the signal cancels it. */
export type StreamOptions = Omit<MapOptions, "key" | "checkpoint" | "measured" | "retryOf"> & {
  /** Gets the right result of a task whose promise was resolved with a wrong one. `onWarning` hears of it too. */
  readonly onReplaced?: ((result: StreamResult) => void) | undefined;
};

export interface TaskStream extends AsyncDisposable {
  /** The `seed` that repeats its random numbers. */
  readonly seed: JobSeed;
  /** Runs one task. A trap or an exit code is a result. The signal withdraws the task. */
  submit(input: TaskInput, options?: { readonly signal?: AbortSignal | undefined }): Promise<StreamResult>;
  /** Waits for all tasks, and until the chain has recorded them. Rejects with what has cancelled or stopped the stream. */
  close(): Promise<StreamSummary>;
}

/** Undefined if the stream belongs to the market. */
type Schedule = (
  work: { readonly program: LoadedProgram; readonly options: MapOptions },
  listeners: StreamListeners,
) => Promise<ScheduledStart | undefined>;

/** See `Conun.stream`. */
export async function openStream(
  conun: Conun,
  source: Program,
  given: StreamOptions,
  schedule?: Schedule,
): Promise<TaskStream> {
  const { onReplaced, ...options } = given;
  checkPrivateOption(options);
  for (const name of ["key", "checkpoint", "measured", "retryOf"] as const) {
    if ((options as MapOptions)[name] === undefined) continue;
    throw failure("ARGUMENT_INVALID", `\`${name}\` belongs to one job, and a stream has many.`);
  }
  const program = await conun.load(source, options.signal);
  const promised = new Map<number, PromiseWithResolvers<StreamResult>>();
  const take = (index: number): PromiseWithResolvers<StreamResult> | undefined => {
    const found = promised.get(index);
    promised.delete(index);
    return found;
  };

  const listeners: StreamListeners = {
    onResult: (result) => {
      const waiting = take(result.index);
      if (waiting !== undefined) return waiting.resolve(result);
      warn(options, `The result of task ${result.index} has changed. \`onReplaced\` gets the new one.`);
      onReplaced?.(result);
    },
    onFailed: (index, error) => take(index)?.reject(error),
  };
  const scheduled = await schedule?.({ program, options }, listeners);
  const onMarket = (): StreamEngine => {
    const own = {
      ...options,
      seed: scheduled?.seed ?? options.seed,
      stream: { id: hexlify(randomBytes(10)).slice(2) },
    };
    return new StreamEngine({ conun, program, options: own, follow: following(conun, options), ...listeners });
  };
  const opened = scheduled ?? onMarket();
  let starting: Promise<StreamRunner> | undefined;
  const engineFor = async (first?: Task): Promise<StreamRunner> =>
    opened instanceof StreamEngine ? opened : ((first && (await opened.start(first))) ?? onMarket());
  const submit: TaskStream["submit"] = async (input, { signal } = {}) => {
    signal?.throwIfAborted();
    const task = namesLocalFiles(input) ? undefined : toTask(input, program.name);
    if (typeof task !== "object") {
      throw failure("ARGUMENT_INVALID", "A stream takes text or bytes, not files.", { hint: "Use `map` for files." });
    }
    requireNoSecretInput(input, options, () => "The input");
    // This copy also refuses a malformed task here, where it fails alone.
    const copy = parseInputRegion(inputRegion(task));
    const own = task.seed === undefined ? { stdin: copy.stdin, args: copy.args } : copy;
    starting ??= engineFor(own);
    const engine = await starting;
    signal?.throwIfAborted();
    const index = engine.add(own);
    const result = Promise.withResolvers<StreamResult>();
    promised.set(index, result);
    const withdraw = (): void => {
      engine.withdraw(index);
      take(index)?.reject(signal?.reason);
    };
    signal?.addEventListener("abort", withdraw);
    return result.promise.finally(() => signal?.removeEventListener("abort", withdraw));
  };
  const close: TaskStream["close"] = async () => {
    starting ??= engineFor();
    const engine = await starting;
    engine.end();
    return engine.done;
  };
  return { seed: opened.seed, submit, close, [Symbol.asyncDispose]: async () => void (await close()) };
}

function following(conun: Conun, options: MapOptions): StreamParts["follow"] {
  const { prepaid, limits } = options;
  const repost = options.repost === false || limits?.steps !== undefined ? undefined : options;
  // A promise cannot be resolved twice, and only settling returns a prepaid budget.
  const policy = { until: prepaid ? "final" : "checked", check: { wait: true }, repost } as const;
  return (job, { onResult, signal }) => {
    const onEvent = (event: RunEvent): unknown => {
      if (event.type === "waiting") warn(options, event.reason);
      if (event.type === "verdict" && !["passed", "unchecked"].includes(event.verdict.outcome))
        warn(options, event.verdict.message);
      return event.type === "result" && onResult(event.result);
    };
    return runJob(conun, job, { policy, signal, onEvent });
  };
}
