import { type Image, lower, type PinnedProgram } from "@conun/vm";
import { TaskTrace, type TraceOptions } from "@conun/vm/internal";
import type { TaskLimits } from "../protocol/market.ts";

/**
 * The machine and what proves its steps: large, and needed by nobody but who plays or explains games. Only loaded by
 * `import()`, so that bundlers which divide by module put it into a file of its own.
 */
export { initialOpening, pinWithOrigins, readStepProof, stepProofRoots, traceStep } from "@conun/vm";

/** The trace of a task with this input region, within its job's limits. */
export function traceOf(image: Image, input: Uint8Array, limits: TaskLimits, options: TraceOptions): TaskTrace {
  const { steps, pages, outputBytes } = limits;
  return new TaskTrace(image, { input, steps, pages: Number(pages), outputLimit: Number(outputBytes) }, options);
}

const images = new Map<string, WeakRef<Image>>();

/** A program's image, shared for as long as anybody in this process holds it: lowering a large one takes a minute. */
export function sharedImage(pinned: PinnedProgram): Image {
  for (const [id, image] of images) if (image.deref() === undefined) images.delete(id);
  const image = images.get(pinned.id)?.deref() ?? lower(pinned.module);
  images.set(pinned.id, new WeakRef(image));
  return image;
}
