/** Between a request and the SDK's options, which are nested, count bytes, and have callbacks. */
import type { MapOptions } from "../options.ts";
import type { SdkRequest } from "./check.ts";
import type { JobRequest } from "./fields.ts";

const MIB = 2 ** 20;

export const inBytes = (mebibytes: number | undefined): number | undefined => mebibytes && mebibytes * MIB;

/**
 * A request's options for posting. What builds a container, and the script of `compare`, need files and are left to the caller.
 * Released commands find an interrupted posting by the JSON of these options, so their order must stay.
 */
export function toOptions(request: JobRequest): MapOptions {
  const { seed } = request;
  const segments = {
    seconds: request.segmentSeconds,
    steps: request.segmentSteps,
    sample: request.sampleSegments,
    ...(request.relay === false && { relay: false }),
  };
  return {
    budget: request.budget,
    resolver: request.votes ? "votes" : request.resolver,
    replicas: request.replicas,
    retries: request.retries,
    batchSize: request.batchSize,
    bond: request.bond,
    auditRate: request.auditRate,
    key: request.key,
    name: request.name,
    onNoQuorum: request.onNoQuorum,
    prepaid: request.prepaid,
    project: request.project,
    limits: {
      steps: request.steps,
      seconds: request.seconds,
      memoryBytes: inBytes(request.memory),
      outputBytes: inBytes(request.maxOutput),
    },
    price: { taskFee: request.taskFee, stepPrice: request.stepPrice },
    timeouts: { match: request.matchTimeout, execute: request.executeTimeout, verify: request.window },
    ...(request.pool !== undefined && { pool: request.pool }),
    ...(request.private === true && { private: true }),
    ...(request.keeper === false && { keeper: false }),
    ...(seed !== undefined && { seed }),
    ...(Object.values(segments).some((value) => value !== undefined) && { checkpoints: segments }),
    ...(request.checkpoints === false && { checkpoints: false as const }),
    ...(request.tolerance !== undefined && { tolerance: request.tolerance }),
    ...(request.compareIgnore !== undefined && { compareIgnore: request.compareIgnore }),
    ...(request.confidence !== undefined && { confidence: request.confidence }),
  };
}

/** The SDK's options that the rules are about. */
export function requestOf(options: MapOptions): SdkRequest {
  const { limits, checkpoints, compare } = options;
  const segments = checkpoints || {};
  return {
    budget: options.budget,
    resolver: options.resolver,
    replicas: options.replicas,
    retries: options.retries,
    batchSize: options.batchSize,
    auditRate: options.auditRate,
    project: options.project,
    prepaid: options.prepaid,
    pool: options.pool,
    private: options.private,
    exclude: options.exclude,
    callback: options.callback,
    tolerance: options.tolerance,
    compareIgnore: options.compareIgnore,
    confidence: options.confidence,
    steps: limits?.steps,
    seconds: limits?.seconds,
    segmentSeconds: segments.seconds,
    segmentSteps: segments.steps,
    sampleSegments: segments.sample,
    compare: compare?.name,
  };
}
