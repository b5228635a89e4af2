import { type ConunError, exitCode, exitCodeOf } from "@conun/sdk";
import { useProxy } from "@conun/sdk/node";
import { type Command, CommanderError, type HelpConfiguration } from "commander";
import type { commandErrors } from "./errors.ts";
import { processOutput } from "./output.ts";
import { requireCompleteStdout, watchStdout } from "./stdout.ts";
import { StrictCommand } from "./strict-command.ts";

/**
 * Runs one command line. The first ctrl-C or SIGTERM asks the command to end cleanly, the second ends the process at once.
 *
 * @param argv Arguments without interpreter and script.
 * @param create Builds the program. Its commands end when the signal aborts; `exit` hears the exit code of one that ended by itself.
 * @param fail Makes the program's own errors.
 * @param signals What asks the command to end. With SIGHUP, `nohup` keeps nothing running.
 * @returns What the process should exit with.
 */
export async function runProgram(
  argv: readonly string[],
  create: (signal: AbortSignal, exit: (code: number) => void) => Command,
  fail: (code: keyof typeof commandErrors, message: string) => ConunError,
  signals: readonly NodeJS.Signals[] = ["SIGINT", "SIGTERM"],
): Promise<number> {
  const abort = new AbortController();
  let asked = 0;
  const interrupt = (name: NodeJS.Signals) => {
    // A logout sends SIGHUP together with SIGTERM, and a closing terminal may send it twice.
    if (name !== "SIGHUP" && ++asked > 1) process.exit(exitCode.detached);
    abort.abort(Object.assign(fail("INTERRUPTED", `Interrupted by ${name}.`), { signal: name }));
  };
  for (const name of signals) process.on(name, interrupt);
  let code: number = exitCode.ok;
  const program = create(abort.signal, (other) => {
    code = other;
  });
  const isJson = ["--output", "--log-format"].some((name) => flagIn(argv, name) === "json");
  const out = processOutput(isJson ? "json" : "text");
  if (isJson) quietUsage(program);
  watchStdout();
  try {
    await useProxy({ onProblem: (message) => out.note(`warning: ${message}`) });
    await program.parseAsync([...argv], { from: "user" }).catch((thrown: unknown) => {
      // This is how commander ends after it has printed the help or the version.
      if (!(thrown instanceof CommanderError && thrown.exitCode === 0)) throw thrown;
    });
    await requireCompleteStdout();
    return code;
  } catch (thrown) {
    if (thrown instanceof CommanderError) {
      // As text, commander has printed its own message already.
      if (isJson) out.error(fail("USAGE", usageText(thrown)));
      return exitCode.usage;
    }
    const error = atQuestion(thrown) ? fail("INTERRUPTED", "Interrupted at a prompt; nothing was done.") : thrown;
    out.error(error);
    return exitCodeOf(error);
  } finally {
    for (const name of signals) process.off(name, interrupt);
  }
}

/** A command, and all that are below it. */
export function everyCommand(command: Command): Command[] {
  return [command, ...command.commands.flatMap((child) => everyCommand(child as Command))];
}

/** Keeps commander from printing what is wrong with a command line: whoever catches its error does, as JSON. */
export function quietUsage(program: Command): void {
  for (const command of everyCommand(program)) command.configureOutput({ writeErr: () => undefined });
}

/** How help is laid out. */
const HELP: HelpConfiguration = { showGlobalOptions: true };

/** The root of a program. Its commands inherit how help looks, and that they throw where commander would end the process. */
export function commandLine(name: string, description: string, version: string): Command {
  return new StrictCommand(name).description(description).version(version).configureHelp(HELP).exitOverride();
}

/** A command's function: it gets the context, then the arguments and the options as commander parsed them. */
type Work<C> = (context: C, ...given: never[]) => Promise<unknown>;

/** Makes a command's action. Its function is loaded when it runs: `--help` need not wait for a chain to load. */
export type Actions<C> = (load: () => Promise<Work<C>>) => (...args: unknown[]) => Promise<void>;

/**
 * Makes actions of commands.
 *
 * @param contextOf Reads the options and the configuration of a command that is about to run.
 * @param exit Hears the number that a command returns: its exit code.
 * @param onError Sees what a command throws, before it is printed.
 */
export function actions<C>(
  contextOf: (command: Command) => C,
  exit?: (code: number) => void,
  onError?: (error: unknown, context: C) => void,
): Actions<C> {
  return (load) =>
    async (...args: unknown[]): Promise<void> => {
      const command = args.at(-1) as Command;
      const given = [...args.slice(0, command.processedArgs.length), command.opts()] as never[];
      const context = contextOf(command);
      try {
        const code = await (await load())(context, ...given);
        if (typeof code === "number") exit?.(code);
      } catch (error) {
        onError?.(error, context);
        throw error;
      }
    };
}

/** Whether a question was left unanswered: by ctrl-C, which the terminal hands to the question, or by a signal. */
function atQuestion(error: unknown): boolean {
  return error instanceof Error && (error.name === "ExitPromptError" || error.name === "AbortPromptError");
}

/** What commander found wrong, one sentence. */
export function usageText({ code, message }: CommanderError): string {
  if (code === "commander.help") return "A command is missing.";
  const text = message.replace(/^error: /, "");
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}${/[.)]$/.test(text) ? "" : "."}`;
}

function flagIn(argv: readonly string[], name: string): string | undefined {
  const at = argv.findIndex((word) => word === name || word.startsWith(`${name}=`) || word === "--");
  if (at < 0 || argv[at] === "--") return undefined;
  return argv[at] === name ? argv[at + 1] : argv[at]?.slice(name.length + 1);
}

export function untilAborted(signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (signal.aborted) resolve();
    else signal.addEventListener("abort", () => resolve(), { once: true });
  });
}
