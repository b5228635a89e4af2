import { createProgram as createConun } from "@conun/cli";
import { createProgram as createWorker } from "../../worker-node/src/commands/program.ts";
import { REFUSALS } from "../../worker-node/src/strategy/refusal.ts";
import { ROOT } from "../lib/workspace.ts";
import { settingsOf } from "../released/settings.ts";
import { commandsSection } from "./commands.ts";
import { heading, type Page, table } from "./page.ts";
import { settingsIn } from "./settings.ts";

const never = new AbortController().signal;

const CONUN = `What \`conun\` takes, command by command. How to do things with it: [jobs.md](jobs.md), [disputes.md](disputes.md).
`;

const CONUN_SETTINGS = `## Configuration

A TOML file at the platform's usual place (\`~/.config/conun/conun.toml\` on Linux), or the one that \`--config\` or
\`CONUN_CONFIG\` names. Variables are stronger than the file, and flags stronger than variables. Unknown keys are errors.
`;

const WORKER = `What \`conun-worker\` takes, command by command. How to run one: [run-worker.md](run-worker.md).
`;

const WORKER_SETTINGS = `## Configuration

A TOML file: \`worker.toml\` in the platform's folder (\`~/.config/conun\` on Linux, \`~/Library/Application Support/conun\` on
macOS, \`%APPDATA%\\conun\` on Windows), or the one that \`--config\` or \`CONUN_WORKER_CONFIG\` names. \`work.cores\` is the key
\`cores\` in the section \`[work]\`. Variables are stronger than the file, and flags stronger than variables; lists in variables
have commas. Unknown keys are errors.
`;

const REASONS = `## Why a job is left alone

\`conun-worker why\` counts these reasons.
`;

export const conunPage: Page = {
  file: "docs/reference/cli.md",
  make: async () => {
    const { settings } = await settingsOf(ROOT);
    const rows = settingsIn("cli/src/config.ts", settings.conun ?? {}).map(
      ({ key, variable, meaning, default: value }) => [
        `\`${key}\``,
        `\`${variable}\``,
        `\`--${key.replaceAll("_", "-")}\``,
        meaning,
        value,
      ],
    );
    return [
      heading("`conun`"),
      CONUN,
      commandsSection(createConun(never)),
      CONUN_SETTINGS,
      table(["key", "variable", "flag", "meaning", "default"], rows),
    ].join("\n");
  },
};

export const workerPage: Page = {
  file: "docs/reference/worker.md",
  make: async () => {
    const { settings } = await settingsOf(ROOT);
    const rows = settingsIn("worker-node/src/config/schema.ts", settings["conun-worker"] ?? {}).map((setting) => [
      `\`${setting.key}\``,
      `\`${setting.variable}\``,
      setting.meaning,
      setting.default,
    ]);
    return [
      heading("`conun-worker`"),
      WORKER,
      commandsSection(createWorker(never, () => undefined)),
      WORKER_SETTINGS,
      table(["key", "variable", "meaning", "default"], rows),
      REASONS,
      table(
        ["reason", "what it means, and what to do"],
        Object.entries(REFUSALS).map(([reason, text]) => [`\`${reason}\``, text]),
      ),
    ].join("\n");
  },
};
