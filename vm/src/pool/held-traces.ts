import { toHex } from "../formats/bytes.ts";
import type { Image } from "../machine/image.ts";
import { codeChunk, initialOpening } from "../machine/proof/openings.ts";
import { TaskTrace } from "../machine/trace/task-trace.ts";
import { HostFailure } from "../run/failure.ts";
import { decodeJson, encodeJson, frameOf, Kind, type RunRequest, splitParts } from "./frames.ts";
import { encodeChunk, encodeEnd, type TraceAnswer, type TraceRequest } from "./trace-frames.ts";

/** Milliseconds after which an executor says how far it is, so that another trace can have its turn. */
const TURN_MS = 250;

interface Held {
  readonly trace: TaskTrace;
  readonly image: Image;
  readonly input: Uint8Array;
}

/** The traces that this executor holds, by their numbers. */
const traces = new Map<number, Held>();

/** Works on a question for one turn. @param image Of its program; needed for the first question about a trace. */
export async function answerTrace({ limits, region }: RunRequest, image: Image | undefined): Promise<Uint8Array> {
  const [json, input] = splitParts(region) ?? [];
  const request = json && decodeJson<TraceRequest>(json);
  if (request === undefined) throw new HostFailure("host-broken", "No question was asked about a trace.");
  if (input !== undefined && image !== undefined) {
    const task = { input: input.slice(), steps: limits.steps, pages: limits.pages, outputLimit: limits.outputBytes };
    const trace = new TaskTrace(image, task, { memoryBytes: request.memoryBytes });
    traces.set(request.trace, { trace, image, input: task.input });
  }
  const held = traces.get(request.trace);
  if (held === undefined) throw new HostFailure("host-broken", `There is no trace ${request.trace}.`);
  const { trace } = held;
  const before = trace.replayed;
  const signal = AbortSignal.timeout(TURN_MS);
  const given = await find(held, request, signal).catch((error: unknown) => {
    if (error !== signal.reason) throw error;
    return undefined;
  });
  if (given !== undefined) trace.rest();
  if (request.ask === "close") traces.delete(request.trace);
  const answer: TraceAnswer = { given, replayed: trace.replayed - before, snapshotBytes: trace.snapshotBytes };
  return frameOf(Kind.traced, encodeJson(answer));
}

async function find({ trace, image, input }: Held, request: TraceRequest, signal: AbortSignal): Promise<string[]> {
  if (request.ask === "start") return [toHex(initialOpening(image, input))];
  if (request.ask === "code") return encodeChunk(codeChunk(image, request.index));
  if (request.ask === "end") return encodeEnd(await trace.end({ signal }));
  if (request.ask === "states") return (await trace.statesAt(request.steps, { signal })).map(toHex);
  if (request.ask === "proof") return [toHex(await trace.stepProofAt(request.step, { signal }))];
  return [];
}
