import { relative } from "node:path";
import { entriesOf } from "../lib/entries.ts";
import { isInternal } from "../lib/internal.ts";
import { at } from "../lib/workspace.ts";
import { allExports, type Export } from "./exports.ts";
import { heading, type Page, table } from "./page.ts";

const SDK = "@conun/sdk";

/** What each further entry point is for, in the order of the page. */
const ENTRIES: Readonly<Record<string, string>> = {
  node: "Programs by path, networks by name or validator address, keystores and containers. Needs Node",
  members: "Connection to a private network through any validator, also in browsers",
  storage: "Storage services, and the formats of what a job stores",
  testing: "A market for the tests of your own contracts",
  dispute: `Dispute players, watchers and evidence. \`${SDK}\` exports these names too`,
  history: "The market queries that the web app uses",
  economy: "Token sale, vesting, fees, research grants, treasury and voting",
  pay: "Payment channels, POS terminals, payouts and tickets",
  protocol: "The market's rules as pure functions",
  scripts: "Programs built from scripts and files, also in browsers",
  runtimes: "The `Runtime` interface, and the format of container programs",
  private: "The keys and ciphers of private jobs",
  tables: "Tables of inputs and results",
};

/** The sections of the main entry point, by the paths of their sources. A name is in the first that matches. */
const SECTIONS: Readonly<Record<string, RegExp>> = {
  Jobs: /^(requester|private|runtimes|history)\//,
  "Worker pools": /^pools\//,
  "Amounts, ids and batches": /^protocol\//,
  Errors: /^errors\//,
  Events: /^client\/events\//,
  "Contract calls": /^client\/actions\//,
  "Clients and transactions": /^(client|rpc|transactions)\//,
};

const INTRODUCTION = `What the functions, classes and constants of \`${SDK}\` are for. To get started, read the
[TypeScript guide](../guides/typescript.md): most programs need only \`Conun\`, \`Job\` and \`con\`. Signatures and types
are under "API reference" on the documentation site, which \`npx -y pnpm@12 build:site\` builds in \`site/\`.

Amounts, steps, batch numbers and task counts are \`bigint\`. Amounts are in wei (10^-18 CON) unless stated otherwise.

Entry points whose path contains \`/internal\` are for CONUN's own packages, and can change in any release.
`;

const mainPage: Page = {
  file: "docs/reference/sdk.md",
  make: () => {
    requireDescribedEntries();
    const entries = Object.entries(ENTRIES).map(([path, about]) => [`[\`${SDK}/${path}\`](sdk/${path}.md)`, about]);
    const values = valuesOf(SDK).filter((value) => !pathOf(value).startsWith("dispute/"));
    const bySection = Map.groupBy(values, sectionOf);
    return [
      heading("SDK reference"),
      INTRODUCTION,
      "## Entry points\n",
      table(
        ["Entry point", "Provides"],
        [[`\`${SDK}\``, "The core API, for browsers and Node: see below"], ...entries],
      ),
      ...Object.keys(SECTIONS).flatMap((title) => [`## ${title}\n`, namesTable(bySection.get(title) ?? [])]),
    ].join("\n");
  },
};

const entryPage = ([path, about]: readonly [string, string]): Page => ({
  file: `docs/reference/sdk/${path}.md`,
  make: () =>
    [
      heading(`\`${SDK}/${path}\``),
      `${about}. The [SDK reference](../sdk.md) lists the other entry points.\n`,
      namesTable(valuesOf(`${SDK}/${path}`)),
    ].join("\n"),
});

/** The SDK's values with the first sentences of their comments: one page for each entry point. */
export const apiPages: readonly Page[] = [mainPage, ...Object.entries(ENTRIES).map(entryPage)];

function requireDescribedEntries(): void {
  const described = [SDK, ...Object.keys(ENTRIES).map((path) => `${SDK}/${path}`)];
  const entries = entriesOf(["sdk"]).flatMap(({ modules }) => [...modules.keys()]);
  const lost = entries.find((entry) => !isInternal(entry) && !described.includes(entry));
  if (lost !== undefined) throw new Error(`describe the entry point ${lost} in scripts/docs/api.ts`);
}

const valuesOf = (entry: string): Export[] =>
  (allExports().get(entry) ?? []).filter((one) => one.isValue).sort((a, b) => a.name.localeCompare(b.name, "en"));

const pathOf = ({ source = "" }: Export): string => relative(at("sdk/src"), source);

function sectionOf(value: Export): string {
  const found = Object.entries(SECTIONS).find(([, paths]) => paths.test(pathOf(value)));
  if (found === undefined) throw new Error(`add ${pathOf(value)} to a section in scripts/docs/api.ts`);
  return found[0];
}

const namesTable = (values: readonly Export[]): string =>
  table(
    ["Name", "Purpose"],
    values.map((value) => [`\`${value.name}\``, summaryOf(value)]),
  );

function summaryOf(value: Export): string {
  if (value.comment === "") throw new Error(`sdk/src/${pathOf(value)}: ${value.name} needs a documentation comment`);
  const [sentence = ""] = value.comment.split(/(?<=\.)\s+(?=[A-Z`])|\n\n/);
  return sentence.replaceAll(/\{@link ([\w.]+)\s*\}/g, "`$1`");
}
