import { everyCommand } from "@conun/cli-kit/internal";
import { expect } from "chai";
import type { Command } from "commander";
import { repeatEveryOption } from "../../test/lib/repeated-options.ts";
import { createProgram } from "../src/program.ts";
import { conun } from "./lib/cli.ts";

const newProgram = (): Command => createProgram(new AbortController().signal);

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

const flagsIn = (help: string): string[] => help.match(/(?<=^ {2}(?:-\w, )?)--[\w-]+/gm) ?? [];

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
  expect(words[0]).to.equal("conun");
  program.parse(words.slice(1), { from: "user" });
  return chosen;
}

describe("conun --help", () => {
  it("groups the commands into jobs, programs, network, token and payments", () => {
    const groups = helpOf(newProgram())
      .split("\n\n")
      .map((section) => [section.split("\n")[0], [...section.matchAll(/^ {2}([a-z-]+)/gm)].map(([, name]) => name)])
      .filter(([heading]) => /^\w+:$/.test(String(heading)) && heading !== "Options:" && heading !== "Examples:");
    expect(groups).to.deep.equal([
      ["Jobs:", ["demo", "job", "status", "pipeline", "audit-job", "dispute"]],
      ["Programs:", ["validate", "program", "vm"]],
      ["Network:", ["login", "dev", "network", "pool", "storage"]],
      ["Token:", ["wallet", "prepaid", "sale", "vesting", "fees", "research", "treasury", "vote"]],
      ["Payments:", ["pay", "gateway"]],
      ["Help:", ["help"]],
    ]);
  });

  it("has an example for the program, each top-level command and each job command", () => {
    const program = newProgram();
    const job = program.commands.find((command) => command.name() === "job") ?? expect.fail();
    const jobCommands = job.commands.filter((command) => job.createHelp().visibleCommands(job).includes(command));
    for (const command of [program, ...program.commands, ...jobCommands]) {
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

  for (const name of ["map", "run", "estimate", "retry"]) {
    it(`shows the everyday options of job ${name}, and all of them with --help-all`, async () => {
      const [short, full] = [await conun(["job", name, "--help"]), await conun(["job", name, "--help-all"])];
      expect([short.code, full.code, full.stderr]).to.deep.equal([0, 0, ""]);
      expect(flagsIn(short.stdout)).to.include.members(["--budget", "--native", "--yes"]).and.have.length.below(26);
      expect(short.stdout.trimEnd().split("\n").at(-1)).to.include(`conun job ${name} --help-all`);

      const program = newProgram();
      const job = program.commands.find((command) => command.name() === "job") ?? expect.fail();
      const { options } = job.commands.find((command) => command.name() === name) ?? expect.fail();
      const all = [...options, ...program.options].filter(({ hidden }) => !hidden).map(({ long }) => long);
      expect(flagsIn(full.stdout)).to.have.members([...all, "--help"]);
    });
  }

  it("shows how to repeat a run and how to read another encoding in the short help of job map", async () => {
    expect(flagsIn((await conun(["job", "map", "--help"])).stdout)).to.include.members(["--seed", "--encoding"]);
  });

  it("would notice an example that does not parse", () => {
    expect(() => parse("conun job list --newest")).to.throw("unknown option");
    expect(() => parse("conun job describe")).to.throw("missing required argument");
    expect(() => parse("conun dev --workers many")).to.throw("is invalid");
  });
});

describe("a repeated option", () => {
  it("collects its values or is refused, in every command", () => {
    const { collected, refused, dropped, untried } = repeatEveryOption(everyCommand(newProgram()));
    expect([dropped, untried]).to.eql([[], []]);
    expect(collected).to.include.members(["map --files", "snapshot --files", "pack --exclude-files", "map --mount"]);
    expect(refused).to.include.members(["map --out", "map --lines", "conun --network"]);
  });

  it("may have the same value again, but cannot be given and negated", () => {
    expect(parse("conun job map a.py --lines a --lines a --yes --yes")?.opts().lines).to.equal("a");
    for (const flags of ["--requirements a --no-requirements", "--no-requirements --requirements a"])
      expect(() => parse(`conun job map a.py ${flags}`)).to.throw("'--requirements' was given twice");
  });
});
