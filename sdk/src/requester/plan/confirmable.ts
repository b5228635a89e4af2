import { decodeExtension } from "../../protocol/extension.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { isProvable } from "../../protocol/slots.ts";

/** Whether the segments of a run with this first job are confirmed by default. The members of a pool are no strangers. */
export const isConfirmable = (spec: JobSpec): boolean =>
  isProvable(spec) && spec.batchSize === 1 && decodeExtension(spec).pool === 0;
