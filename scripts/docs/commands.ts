import type { createProgram } from "@conun/cli/internal";
import { prose, table } from "./page.ts";

export type Command = ReturnType<typeof createProgram>;
type Option = Command["options"][number];

/** Some top-level commands of a program, with their subcommands, arguments and options, as their full help has them. */
export function commandsSection(program: Command, chosen: readonly Command[] = program.commands): string {
  const commands = chosen.flatMap((command) => leavesOf(command, [program.name(), command.name()]));
  const index = commands.map(({ call, command }) => [`[\`${call}\`](#${anchorOf(call)})`, command.description()]);
  return [
    "## Commands\n",
    table(["Command", "Description"], index),
    ...commands.map(({ call, command }) => commandSection(call, command)),
  ].join("\n");
}

/** The options that all commands of a program share. */
export const globalOptionsSection = (program: Command): string =>
  ["## Global options\n", "Every command accepts these options:\n", optionsTable(program.options)].join("\n");

interface Leaf {
  /** What one types: `conun job map`. */
  readonly call: string;
  readonly command: Command;
}

/** Commands that do something, not those that only hold others. */
function leavesOf(command: Command, names: readonly string[]): Leaf[] {
  const acts = command.commands.length === 0 || command.options.length > 0;
  const visible = command.commands.filter((child) => command.createHelp().visibleCommands(command).includes(child));
  const below = visible.flatMap((child) => leavesOf(child as Command, [...names, child.name()]));
  return acts ? [{ call: names.join(" "), command }, ...below] : below;
}

function commandSection(call: string, command: Command): string {
  const parts = command.registeredArguments.map((argument) => {
    const name = `${argument.name()}${argument.variadic ? "..." : ""}`;
    return argument.required ? `<${name}>` : `[${name}]`;
  });
  const usage = [call, ...parts, ...(command.options.length > 0 ? ["[options]"] : [])].join(" ");
  const described = command.registeredArguments.filter(({ description }) => description !== "");
  return [
    `### ${call}\n`,
    `\`${usage}\`\n`,
    `${prose(sentence(command.description()))}\n`,
    ...(described.length === 0
      ? []
      : [
          table(
            ["Argument", "Description"],
            described.map((one) => [`\`${one.name()}\``, one.description]),
          ),
        ]),
    ...(command.options.length === 0 ? [] : [optionsTable(command.options)]),
  ].join("\n");
}

const optionsTable = (options: readonly Option[]): string =>
  table(
    ["Option", "Description"],
    options.filter(({ hidden }) => !hidden).map((option) => [`\`${option.flags}\``, meaningOf(option)]),
  );

function meaningOf({ description, argChoices, defaultValue, mandatory }: Option): string {
  const notes = [
    ...(mandatory ? ["required"] : []),
    ...(argChoices === undefined ? [] : [`one of ${argChoices.join(", ")}`]),
    // Options with a `--no-` form are on by default, which their description says.
    ...(defaultValue === undefined || typeof defaultValue === "boolean" ? [] : [`default: ${defaultValue}`]),
  ];
  return notes.length === 0 ? description : `${description} (${notes.join("; ")})`;
}

const sentence = (text: string): string =>
  `${text.charAt(0).toUpperCase()}${text.slice(1)}${/[.!?]$/.test(text) ? "" : "."}`;

/** The anchor that code hosts give a heading. */
const anchorOf = (text: string): string => text.toLowerCase().replaceAll(" ", "-");
