// What the web app does with a job's payloads. It has no wallet, so the job must not be private.
import { base64 } from "@scure/base";
import { failure } from "../errors/failure.ts";
import { withInvitation } from "../http/invitations.ts";
import { decodeMessage, encodeMessage } from "../protocol/framing.ts";
import { PROTOCOL_HEADERS } from "../protocol/version.ts";
import { httpStorage } from "../storage/http/http-storage.ts";
import { decodeResult, type ScheduledResult } from "./decode-result.ts";
import type { JobSummary } from "./job-list.ts";
import { JobSession, newJobId } from "./job-session.ts";
import { SCHEDULER_PATH, type ToClient } from "./messages.ts";
import { Payloads, storageUrlOf } from "./payloads.ts";
import { type RetryPage, readKeptTasks, readRetryPage, readTaskReport } from "./task-list.ts";

/** It does not count as fetched. Undefined if the task has no result, or the server no longer keeps it. */
export async function readScheduledResult(
  validator: string,
  job: JobSummary,
  index: number,
  signal: AbortSignal,
): Promise<ScheduledResult | undefined> {
  const report = await readTaskReport(validator, job, index, signal);
  if (!("result" in report && report.output)) return undefined;
  const url = storageUrlOf(validator);
  const storage = httpStorage({ url });
  const decoding = { payloads: new Payloads(storage), source: { storage, providers: [url] }, signal };
  return (await decodeResult(index, report.result, base64.decode(report.output), decoding)).result;
}

/** The tasks of a job that have failed or were dropped, and whose inputs the server still keeps. */
export interface ScheduledRetry {
  readonly tasks: readonly number[];
  /** Resolves with the new job's name once the server has all its tasks. It cancels the job if the quota does not cover it. */
  submit(): Promise<string>;
}

/** Why a browser cannot retry a job. It cannot make the date check that a provisional job still needs. */
export type RetryRefusal = "stream" | "private" | "webAssembly" | "expired";

/** The retry has the same program, inputs, seeds and limits, and continues from the job's checkpoints. */
export async function prepareScheduledRetry(
  validator: string,
  job: JobSummary,
  signal: AbortSignal,
): Promise<ScheduledRetry | RetryRefusal> {
  if (job.isBundled || job.isMixed) return "stream";
  if (job.isPrivate) return "private";
  if (job.isProvisional) return "webAssembly";
  const payloads = new Payloads(httpStorage({ url: storageUrlOf(validator) }));
  const page = await readRetryPage(validator, job, job.tasks, signal);
  const { head, bytes } = await payloads.decode("job", base64.decode(page.description), signal);
  const description = await payloads.encode(
    { ...head, continues: [job.name, ...(head.continues ?? [])] },
    bytes,
    signal,
  );
  const kept: RetryPage["tasks"][number][] = [];
  for await (const task of readKeptTasks(validator, job, signal)) kept.push(task);
  if (kept.length === 0) return "expired";
  const submit: ScheduledRetry["submit"] = async () => {
    const name = newJobId();
    const { promise, resolve, reject } = Promise.withResolvers<string>();
    const session = new JobSession({
      ...{ name, description, title: job.title, budget: job.budget },
      onAccepted: (isSealed) => isSealed && resolve(name),
      // A result must not count as fetched, so this promise never resolves.
      onResult: () => new Promise(() => undefined),
      onBlocked(obstacle) {
        if (obstacle !== "quota") return;
        session.cancel();
        reject(failure("QUOTA_EXCEEDED", "The quota does not cover the time limit of a task."));
      },
      onEnd: (outcome) => reject("code" in outcome ? failure(outcome.code, outcome.refusal) : cancelled()),
    });
    for (const { input, resources } of kept) session.submit(base64.decode(input), resources);
    session.end();
    const socket = connect(validator, session, reject);
    return promise.finally(() => socket.close());
  };
  return { tasks: kept.map(({ index }) => index), submit };
}

const cancelled = (): Error => failure("NO_MATCH", "The retry was cancelled.");

/** A browser cannot set headers, so the URL has the invitation and the protocol's number. */
function connect(validator: string, session: JobSession, onLost: (error: Error) => void): WebSocket {
  const socket = new WebSocket(
    `${withInvitation(validator + SCHEDULER_PATH)}?${new URLSearchParams(PROTOCOL_HEADERS)}`,
  );
  socket.binaryType = "arraybuffer";
  socket.onopen = () => session.connect((message, payload) => socket.send(encodeMessage(message, payload)));
  socket.onmessage = ({ data }) => {
    const { said, payload } = decodeMessage(new Uint8Array(data));
    session.receive(said as ToClient, payload);
  };
  socket.onclose = () => onLost(failure("NETWORK_UNREACHABLE", `The scheduler at ${validator} does not answer.`));
  return socket;
}
