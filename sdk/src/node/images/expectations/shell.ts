/** In a built image, `sh` is Bash. On Debian and Ubuntu it is dash, and on macOS its `echo` is like dash's. */
import { type CodeLine, quotedLine } from "./code.ts";

const CALLING_SH = /(^|[\s/])sh( |$)/;
const UNPORTABLE_ECHO = /\becho( +-e\b| [^|;]*\\[nt])/;

export function shellWarnings(code: readonly CodeLine[]): string[] {
  const usesSh = code.some(({ text }) => CALLING_SH.test(text));
  // Python and R pass their commands to `sh`.
  const echoing = code.find(({ language, text }) => (usesSh || language !== "shell") && UNPORTABLE_ECHO.test(text));
  if (echoing === undefined) return [];
  return [`sh is Bash in tasks, whose echo may treat backslashes differently in ${quotedLine(echoing)}. Use printf`];
}
