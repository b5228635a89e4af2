/** Linux takes the carriage return of a Windows line end for a part of the line's last word. */
import { failure } from "../../../errors/failure.ts";
import { languageOf, textAt } from "./code.ts";

/** Also in UTF-16, which PowerShell writes. */
const CRLF = /\r\0?\n/;

/**
 * Python and R read such scripts, but Linux does not find the interpreter that their first line names.
 *
 * @param scripts Those that a command runs, by the words that name them.
 * @throws ConunError `IMAGE_BUILD_FAILED`.
 */
export function refuseWindowsLineEnds(scripts: ReadonlyMap<string, string>, command: readonly string[]): void {
  const paths = [...scripts]
    .filter(([word, path]) => (languageOf(path) === "shell" || word === command[0]) && CRLF.test(textAt(path)))
    .map(([, path]) => path);
  if (paths.length === 0) return;
  const message = `Windows line ends (CRLF) in ${[...new Set(paths)].join(", ")} would make tasks fail, or add a carriage return to their output and file names.`;
  throw failure("IMAGE_BUILD_FAILED", message, { hint: "Save scripts as UTF-8 with LF." });
}
