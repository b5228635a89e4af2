import { readFileSync } from "node:fs";
import {
  ALLOCATIONS,
  type Allocation,
  type ConunParameters,
  FOUNDATION_CON,
  parametersOf,
  SALE_CON,
} from "@conun/contracts/internal/deploy";
import { at } from "../lib/workspace.ts";
import { fieldsOf } from "./comments.ts";
import { heading, type Page, table } from "./page.ts";

const INTRODUCTION = `The values that a [deployment](../operate/deployment.md) sets on each chain, from the files in \`ignition/parameters\`, and
the allocation of CON when there is a [token sale](../guides/token.md).

Some descriptions are the contracts' own comments, whose older terms the glossary's table of
[released names](glossary.md#released-names) translates.
`;

const CHAINS = { local: "Local", own: "Private network", baseSepolia: "Base Sepolia", sepolia: "Sepolia" } as const;

const SOURCE = "contracts/src/deploy/parameters.ts";

type Numbers = Readonly<Record<string, number | undefined>>;
type ChainName = keyof typeof CHAINS;

/** Numbers that are set together: where they are in a chain's parameters, and where comments say what they mean. */
interface Group {
  readonly title: string;
  readonly of: (chain: ChainName) => Numbers;
  readonly meanings: () => ReadonlyMap<string, string>;
}

const GROUPS: readonly Group[] = [
  {
    title: "Delays",
    of: (chain) => {
      const { timelockDelay, unbonding, quarantine } = parametersOf[chain];
      return { timelockDelay, unbonding, quarantine };
    },
    meanings: () => fieldsOf(SOURCE, "ConunParameters"),
  },
  {
    title: "Fees and penalties (governance can change these for later jobs)",
    of: (chain) => parametersOf[chain].terms,
    meanings: () => membersOf("contracts/interfaces/IMarketTypes.sol", "Terms"),
  },
  {
    title: "Market timing (seconds)",
    of: (chain) => parametersOf[chain].chainParameters,
    meanings: () => membersOf("contracts/interfaces/IMarketTypes.sol", "ChainParameters"),
  },
  {
    title: "Seeds",
    of: (chain) => ({ seedTick: (parametersOf[chain] as ConunParameters).seedTick }),
    meanings: () => fieldsOf(SOURCE, "ConunParameters"),
  },
  {
    title: "Disputes",
    of: (chain) => parametersOf[chain].gameParameters,
    meanings: () => membersOf("contracts/interfaces/IDisputeGame.sol", "Parameters"),
  },
];

/** What is set where the contracts are deployed, and what each number means. */
export const parametersPage: Page = {
  file: "docs/reference/parameters.md",
  make: () =>
    [
      heading("Deployment parameters"),
      INTRODUCTION,
      holdersSection(),
      rolesSection(),
      ...GROUPS.map(groupSection),
    ].join("\n"),
};

function groupSection({ title, of, meanings }: Group): string {
  const known = meanings();
  const chains = Object.keys(CHAINS) as ChainName[];
  const rows = Object.keys(of("local")).map((name) => {
    const meaning = known.get(name);
    if (meaning === undefined) throw new Error(`no comment says what ${name} means`);
    return [`\`${name}\``, meaning, ...chains.map((chain) => of(chain)[name]?.toLocaleString("en-US") ?? "not set")];
  });
  return `## ${title}\n\n${table(["Name", "Description", ...Object.values(CHAINS)], rows)}`;
}

function holdersSection(): string {
  const held: [string, bigint, string][] = [
    ["sale", SALE_CON, "to buyers, after the listing and the lock-up period"],
    ["foundation", FOUNDATION_CON, "by the [treasury](../guides/governance.md), one payment at a time"],
    ...Object.entries(ALLOCATIONS).map(([name, one]): [string, bigint, string] => [name, one.con, calendarOf(one)]),
  ];
  const rows = held
    .sort(([, a], [, b]) => (a < b ? 1 : a > b ? -1 : 0))
    .map(([name, con, released]) => [name, con.toLocaleString("en-US"), released]);
  return `## Who holds CON\n\nA month is 30 days. Schedules start on the day that CON is listed.\n\n${table(["Allocation", "CON", "Released"], rows)}`;
}

function rolesSection(): string {
  const rows = [...fieldsOf(SOURCE, "Roles")].map(([name, meaning]) => [`\`${name}\``, meaning]);
  return `## Roles\n\nA role that is not set goes to the deploying account, except for \`feeReceiver\`.\n\n${table(["Role", "Description"], rows)}`;
}

/** When a locked allocation is released, in words. */
function calendarOf({ after, months, steps }: Allocation): string {
  if (steps === 0) return `${after === 0 ? "" : `nothing for ${after} months, then `}linearly over ${months} months`;
  const times = Array.from({ length: steps }, (_, step) => after + ((step + 1) * months) / steps);
  return `in ${steps} equal parts, after ${times.join(", ")} months`;
}

/** What the comment before a struct of Solidity says of its members. */
function membersOf(file: string, struct: string): ReadonlyMap<string, string> {
  const [, comment = ""] = readFileSync(at(file), "utf8").match(`((?: *///.*\\n)+) *struct ${struct} `) ?? [];
  const [, ...members] = comment.replaceAll(/\s*\/\/\/ ?/g, " ").split(" @param ");
  return new Map(members.map((text) => [text.split(" ", 1)[0] ?? "", text.slice(text.indexOf(" ")).trim()]));
}
