import { createProgram } from "@conun/cli/internal";
import { commandsSection } from "./commands.ts";
import { heading, type Page, table } from "./page.ts";

interface Group {
  /** The name of its page in docs/reference/cli. */
  readonly page: string;
  readonly title: string;
  /** Top-level commands of `conun`. */
  readonly commands: readonly string[];
}

const GROUPS: readonly Group[] = [
  { page: "jobs", title: "Jobs and pipelines", commands: ["job", "status", "pipeline"] },
  { page: "programs", title: "Programs", commands: ["validate", "program", "vm"] },
  { page: "disputes", title: "Audits and disputes", commands: ["audit-job", "dispute"] },
  { page: "wallets", title: "Wallets and balances", commands: ["login", "wallet", "prepaid"] },
  { page: "services", title: "Local network and storage", commands: ["demo", "dev", "storage"] },
  { page: "networks", title: "Private networks and pools", commands: ["network", "pool"] },
  {
    page: "token",
    title: "Token and governance",
    commands: ["sale", "vesting", "fees", "research", "treasury", "vote"],
  },
  { page: "payments", title: "Payments", commands: ["pay", "gateway"] },
];

const INTRODUCTION = `These commands also accept the [global options](../cli.md#global-options). The [command reference](../cli.md) lists the other groups.
`;

const program = (): ReturnType<typeof createProgram> => createProgram(new AbortController().signal);

/** The table of all groups. Throws if a command is in none. */
export function commandGroupsSection(): string {
  const grouped = GROUPS.flatMap(({ commands }) => commands);
  const lost = program().commands.find((command) => !grouped.includes(command.name()));
  if (lost !== undefined) throw new Error(`add "${lost.name()}" to a group in scripts/docs/command-groups.ts`);
  const rows = GROUPS.map(({ page, title, commands }) => [
    `[${title}](cli/${page}.md)`,
    commands.map((name) => `\`conun ${name}\``).join(", "),
  ]);
  return ["## Commands\n", table(["Group", "Commands"], rows)].join("\n");
}

/** One page for each group of the commands of `conun`. */
export const commandGroupPages: readonly Page[] = GROUPS.map(({ page, title, commands }) => ({
  file: `docs/reference/cli/${page}.md`,
  make: () => {
    const conun = program();
    const chosen = conun.commands.filter((command) => commands.includes(command.name()));
    return [heading(`\`conun\`: ${title.toLowerCase()}`), INTRODUCTION, commandsSection(conun, chosen)].join("\n");
  },
}));
