/** Remembers the programs of scripts that cannot ask for the time, since their engines always could. */

/** A script needs one of these words to reach the wall clock, or to run code that is not in its files. */
const CLOCK_WORDS = /time|date|now|today|sql|exec|eval/i;
const CODE_FILE = /\.(pyc?|[cm]?js|rb)$/;

const clockless = new WeakSet<Uint8Array>();

/** Notes a program that was made of this script and these files. */
export function noteClockUse(program: Uint8Array, source: Uint8Array, files: ReadonlyMap<string, Uint8Array>): void {
  const code = [source, ...[...files].flatMap(([path, bytes]) => (CODE_FILE.test(path) ? [bytes] : []))];
  if (!code.some((bytes) => CLOCK_WORDS.test(new TextDecoder().decode(bytes)))) clockless.add(program);
}

/** False also for a program that was not packed here. */
export const isClockless = (program: Uint8Array): boolean => clockless.has(program);
