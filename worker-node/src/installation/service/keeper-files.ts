import { join } from "node:path";

/** Files by which those who start and stop a worker find whoever keeps it running. */
export function keeperFiles(folder: string) {
  return {
    /** Whoever writes it asks for the worker's end: Windows has no signal for that. */
    stop: join(folder, "service.stop"),
    log: join(folder, "service.log"),
  } as const;
}
