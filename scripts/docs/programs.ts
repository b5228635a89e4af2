import { createProgram as createConun } from "@conun/cli/internal";
import { createProgram as createWorker } from "../../worker-node/src/commands/program.ts";
import { REFUSALS } from "../../worker-node/src/strategy/refusal.ts";
import { commandGroupsSection } from "./command-groups.ts";
import { commandsSection, globalOptionsSection } from "./commands.ts";
import { heading, type Page, table } from "./page.ts";
import { conunSettings, workerSettings } from "./settings.ts";

const never = new AbortController().signal;

const CONUN = `The commands of \`conun\` by group, and the options and configuration that they share. For examples, see the guides to [jobs](../guides/jobs.md) and
[disputes](../guides/disputes.md).
`;

const CONUN_SETTINGS = `## Configuration

\`conun\` reads a TOML file from the platform's configuration folder (\`~/.config/conun/conun.toml\` on Linux), or from the path
in \`--config\` or \`CONUN_CONFIG\`. Flags override environment variables, which override the file. Unknown keys are errors.
`;

const WORKER = `Every command, option and setting of \`conun-worker\`. For examples, see [running a worker](../operate/worker.md).
`;

const WORKER_SETTINGS = `## Configuration

\`conun-worker\` reads \`worker.toml\` from the platform's configuration folder (\`~/.config/conun\` on Linux,
\`~/Library/Application Support/conun\` on macOS, \`%APPDATA%\\conun\` on Windows), or the file given by \`--config\` or
\`CONUN_WORKER_CONFIG\`. \`work.cores\` means the key \`cores\` in the section \`[work]\`. Flags override environment variables, which
override the file. In a variable, separate list items with commas. Unknown keys are errors.
`;

const REASONS = `## Why a worker skips a job

\`conun-worker why\` reports how many jobs were skipped for each of these reasons.
`;

export const conunPage: Page = {
  file: "docs/reference/cli.md",
  make: () => {
    const rows = conunSettings().map(({ key, variable, meaning, default: value }) => [
      `\`${key}\``,
      `\`${variable}\``,
      `\`--${key.replaceAll("_", "-")}\``,
      meaning,
      value,
    ]);
    return [
      heading("`conun` command reference"),
      CONUN,
      commandGroupsSection(),
      globalOptionsSection(createConun(never)),
      CONUN_SETTINGS,
      table(["Key", "Variable", "Flag", "Description", "Default"], rows),
    ].join("\n");
  },
};

export const workerPage: Page = {
  file: "docs/reference/worker.md",
  make: () => {
    const rows = workerSettings().map((setting) => [
      `\`${setting.key}\``,
      `\`${setting.variable}\``,
      setting.meaning,
      setting.default,
    ]);
    const program = createWorker(never, () => undefined);
    return [
      heading("`conun-worker` command reference"),
      WORKER,
      commandsSection(program),
      globalOptionsSection(program),
      WORKER_SETTINGS,
      table(["Key", "Variable", "Description", "Default"], rows),
      REASONS,
      table(
        ["Reason", "Meaning and what to do"],
        Object.entries(REFUSALS).map(([reason, text]) => [`\`${reason}\``, text]),
      ),
    ].join("\n");
  },
};
