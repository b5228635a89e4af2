import { everyCommand } from "@conun/cli-kit/internal";
import { expect } from "chai";
import type { Command } from "commander";
import { repeatEveryOption } from "../../../test/lib/repeated-options.ts";
import { createProgram } from "../../src/commands/program.ts";

const newProgram = (): Command => createProgram(new AbortController().signal, () => undefined);

/** What `--help` prints for a command. */
function helpOf(command: Command): string {
  let text = "";
  const writeOut = (part: string): void => {
    text += part;
  };
  command.configureOutput({ writeOut }).outputHelp();
  return text;
}

const examplesOf = (command: Command): string[] =>
  /^Examples:\n((?: {2}.*\n)+)/m.exec(helpOf(command))?.[1]?.trim().split(/\n +/) ?? [];

/** Parses a command line with the real commands and options, and returns the command that would run. */
function parse(line: string): Command | undefined {
  const program = newProgram();
  let chosen: Command | undefined;
  for (const command of everyCommand(program)) {
    command.configureOutput({ writeErr: () => undefined });
    const isGroup = command === program || (command.commands.length > 0 && command.options.length === 0);
    if (isGroup) continue;
    command.action(() => {
      chosen = command;
    });
  }
  const words = [...line.matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word);
  expect(words[0]).to.equal("conun-worker");
  program.parse(words.slice(1), { from: "user" });
  return chosen;
}

describe("conun-worker --help", () => {
  it("groups the commands into setup, run, monitoring, fleet and installation", () => {
    const groups = helpOf(newProgram())
      .split("\n\n")
      .map((section) => [section.split("\n")[0], [...section.matchAll(/^ {2}([a-z-]+)/gm)].map(([, name]) => name)])
      .filter(([heading]) => /^\w+:$/.test(String(heading)) && heading !== "Options:" && heading !== "Examples:");
    expect(groups).to.deep.equal([
      ["Setup:", ["simulate", "init", "stake", "containers", "doctor", "page"]],
      ["Run:", ["start", "watch", "pause", "finish", "resume"]],
      ["Monitoring:", ["status", "why", "earnings", "alert-test"]],
      ["Fleet:", ["join", "fleet", "phones"]],
      ["Installation:", ["service", "update", "uninstall"]],
      ["Help:", ["help"]],
    ]);
  });

  it("has an example for the program and each top-level command", () => {
    const program = newProgram();
    for (const command of [program, ...program.commands]) {
      expect(examplesOf(command), command.name()).to.not.be.empty;
    }
  });

  it("shows only examples that parse, each under the command that it runs", () => {
    const runs = new Map<string, Command | undefined>();
    for (const command of everyCommand(newProgram())) {
      for (const line of examplesOf(command)) {
        if (!runs.has(line)) expect(() => runs.set(line, parse(line)), line).to.not.throw();
        const names: string[] = [];
        for (let one = runs.get(line); one; one = one.parent ?? undefined) names.push(one.name());
        expect(names, line).to.include(command.name());
      }
    }
  });

  it("would notice an example that does not parse", () => {
    expect(() => parse("conun-worker status --newest")).to.throw("unknown option");
    expect(() => parse("conun-worker stake add")).to.throw("missing required argument");
    expect(() => parse("conun-worker start --cores many")).to.throw("is invalid");
  });
});

describe("a repeated option of conun-worker", () => {
  it("collects its values or is refused, in every command", () => {
    const { collected, refused, dropped, untried } = repeatEveryOption(everyCommand(newProgram()));
    expect([dropped, untried]).to.eql([[], []]);
    expect(collected).to.include("conun-worker --rpc");
    expect(refused).to.include("conun-worker --network");
  });
});
