import type { createProgram } from "@conun/cli/internal";
import { load } from "./checkout.ts";

type Command = ReturnType<typeof createProgram>;
type Argument = Command["registeredArguments"][number];
type Option = Command["options"][number];

export interface ArgumentOffer {
  readonly name: string;
  readonly required: boolean;
  readonly variadic?: true;
  readonly default?: unknown;
}

export interface FlagOffer {
  /** Whether a value follows it. */
  readonly value: "none" | "optional" | "required";
  readonly short?: string;
  /** Whether the command refuses to run without it. */
  readonly mandatory?: true;
  readonly choices?: readonly string[];
  readonly default?: unknown;
}

/** What can be written after the name of a command. */
export interface CommandOffer {
  readonly arguments: readonly ArgumentOffer[];
  readonly flags: Readonly<Record<string, FlagOffer>>;
}

/** All commands of a checkout's programs, by what one types: `conun job map`. */
export async function commandsOf(root: string): Promise<Record<string, CommandOffer>> {
  const cli = await load<typeof import("@conun/cli/internal")>(root, "cli/src/program.ts");
  const worker = await load<typeof import("../../worker-node/src/commands/program.ts")>(
    root,
    "worker-node/src/commands/program.ts",
  );
  const { signal } = new AbortController();
  const programs = [cli.createProgram(signal), worker.createProgram(signal, () => undefined)];
  const found = programs.flatMap((program) => walk(program, [program.name()]));
  return Object.fromEntries(found.sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** A command and those below it, under each of their names. */
function walk(command: Command, names: readonly string[]): [string, CommandOffer][] {
  const below = command.commands.flatMap((child) =>
    [child.name(), ...child.aliases()].flatMap((name) => walk(child as Command, [...names, name])),
  );
  const flags = command.options.map((option): [string, FlagOffer] => [option.long ?? option.flags, flagOf(option)]);
  const sorted = flags.sort(([a], [b]) => (a < b ? -1 : 1));
  const own = { arguments: command.registeredArguments.map(argumentOf), flags: Object.fromEntries(sorted) };
  return [[names.join(" "), own], ...below];
}

const argumentOf = (argument: Argument): ArgumentOffer => ({
  name: argument.name(),
  required: argument.required,
  ...(argument.variadic ? { variadic: true } : {}),
  ...(argument.defaultValue === undefined ? {} : { default: argument.defaultValue }),
});

const flagOf = (option: Option): FlagOffer => ({
  value: option.required ? "required" : option.optional ? "optional" : "none",
  ...(option.short === undefined ? {} : { short: option.short }),
  ...(option.mandatory ? { mandatory: true } : {}),
  ...(option.argChoices === undefined ? {} : { choices: option.argChoices }),
  ...(option.defaultValue === undefined ? {} : { default: option.defaultValue }),
});
