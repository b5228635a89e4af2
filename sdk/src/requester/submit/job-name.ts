/** What a job is called if its requester gives no name. */
import { decodeContainerProgram } from "../../runtimes/container-program.ts";
import { shortLine } from "../../short-text.ts";
import { type LoadedProgram, UNNAMED } from "../plan/program.ts";

const MAX_LENGTH = 80;
const SHELL = /^(ba|da|k|z)?sh$/;
const INLINE = /^-[a-z]*c$/;
const INTERPRETER = /^(python[\d.]*|Rscript|node|perl|ruby|julia|java)$/;
const SCRIPT = /^[^-]\S*\.(py|r|[cm]?[jt]s|pl|rb|jl|jar|sh|bash)$/i;
/** Words that come before a program. `activated` starts the commands of a conda environment, and `.conun-init` those of an image. */
const PREFIX = /^(-.*|\d+|\w+=.*|(\S*\/)?(activated|\.conun-init|env|exec|nice|time)|do|then|else|[!{])$/s;
/** Commands of a shell script that prepare its work. */
const PREPARATION = /^(set|cd|export|source|\.|mkdir|echo|printf|exit|trap|ulimit|for|while|if|\[\[?|done|fi|\}|:)$/;
const PROGRAM = /^[\p{L}\p{N}_][\p{L}\p{N}_.+ -]*$/u;

const fileOf = (path: string): string => path.slice(path.lastIndexOf("/") + 1);

/** The script or program that does a command's work; undefined if no word of it clearly is one. */
export function commandName(command: readonly string[]): string | undefined {
  if (command[0]?.startsWith("-")) return undefined; // options for an image's entry point
  const start = command.findIndex((word) => !PREFIX.test(word));
  const [path = "", ...args] = start < 0 ? [] : command.slice(start);
  const program = fileOf(path);
  const inlineAt = args.findIndex((arg) => INLINE.test(arg) || SCRIPT.test(arg));
  if (SHELL.test(program) && INLINE.test(args[inlineAt] ?? "")) return scriptName(args[inlineAt + 1] ?? "") ?? program;
  const name = SHELL.test(program) || INTERPRETER.test(program) ? (interpretedIn(args) ?? program) : program;
  return PROGRAM.test(name) ? name : undefined;
}

/** What an interpreter runs comes before the options of that script or module. */
function interpretedIn(args: readonly string[]): string | undefined {
  const at = args.findIndex((arg) => arg === "-m" || SCRIPT.test(arg));
  const name = at < 0 ? "" : fileOf(args[args[at] === "-m" ? at + 1 : at] ?? "");
  return PROGRAM.test(name) ? name : undefined;
}

/** The first command of a shell script that is no preparation. Quoted text and comments are not searched. */
function scriptName(script: string): string | undefined {
  const plain = script.replace(/'[^']*'|"[^"]*"/g, "''").replace(/(^|\s)#.*|\\\n/g, " ");
  for (const line of plain.split(/[;&|()\n]+/)) {
    const words = line.trim().split(/\s+/);
    const name = PREPARATION.test(words.find((word) => !PREFIX.test(word)) ?? ":") ? undefined : commandName(words);
    if (name !== undefined) return name;
  }
  return undefined;
}

/**
 * The name of a public job's script or command. Its tasks and its program publish the same words.
 *
 * @param typed The whole command, where the program has only its beginning.
 */
export function defaultJobName(
  { name, bytes, traits }: Pick<LoadedProgram, "name" | "bytes" | "traits">,
  { private: isPrivate }: { readonly private?: boolean | undefined },
  typed?: readonly string[],
): string {
  if (isPrivate === true) return "";
  const command = traits.isDeterministic ? [] : (typed ?? decodeContainerProgram(bytes).command);
  return shortLine(commandName(command) ?? (name === UNNAMED ? "" : name), MAX_LENGTH);
}
