import { asTypedHere } from "@conun/cli-kit/internal";
import { type Logger, pino } from "pino";

/**
 * A log of JSON lines on standard error, written at once: nothing is lost when the process is killed.
 *
 * @param format Rewrites each line.
 */
export function createLog(level: string, format = (line: string): string => line): Logger {
  const options = {
    level,
    base: null,
    timestamp: pino.stdTimeFunctions.isoTime,
    hooks: { streamWrite: (line: string) => asTypedHere(format(line)) },
  };
  const destination = pino.destination({ fd: 2, sync: true });
  // A worker whose terminal was closed still has to hand its work back.
  destination.on("error", (error: NodeJS.ErrnoException) => {
    if (error.code !== "EIO" && error.code !== "EPIPE") throw error;
  });
  return pino(options, destination);
}
