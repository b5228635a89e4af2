import { heading } from "../../../scripts/docs/page.ts";
import { ASSUMPTIONS, type Network } from "./assumptions.ts";

/** A table of the page, with a column for each chain. */
export interface Table {
  /** Heading above it, and what its figures are. */
  readonly section: string;
  readonly about: string;
  /** Heading of its first column. */
  readonly title: string;
  readonly rows: readonly Row[];
  /** Heading of a last column that is the same for all chains. */
  readonly remarks?: string;
}

/** What a table says of one chain. */
export interface Row {
  readonly name: string;
  readonly value: string;
  readonly remark?: string;
}

const CHAINS: Readonly<Record<Network, string>> = { local: "Local", baseSepolia: "Base Sepolia", sepolia: "Sepolia" };
const NETWORKS = ASSUMPTIONS.map(({ network }) => network);

const INTRODUCTION = `${heading("Economics: measured outcomes", "`CONUN_UPDATE_SNAPSHOTS=1 npx -y pnpm@12 test economics`")}
The outcome of each strategy in [economics](economics.md), measured on the real contracts with each chain's parameters. Amounts
are in CON for one batch, and a negative amount is a loss.
`;

const LINE = /^\| (.*) \|$/gm;

const lineOf = (cells: readonly string[]): string => `| ${cells.join(" | ")} |\n`;

/** Rows of a page's section by their name. */
function rowsIn(page: string, section: string): ReadonlyMap<string | undefined, readonly string[]> {
  const [, text = ""] = page.split(`\n## ${section}\n`);
  const lines = [...(text.split("\n## ")[0] ?? "").matchAll(LINE)];
  return new Map(lines.map(([, line = ""]) => line.split(" | ")).map((cells) => [cells[0], cells]));
}

/** The page of figures with one chain's columns as they were found; those of other chains are as they were written. */
export function pageWith(written: string, network: Network, tables: readonly Table[]): string {
  const sections = tables.map(({ section, about, title, rows, remarks }) => {
    const before = rowsIn(written, section);
    const head = [title, ...NETWORKS.map((one) => CHAINS[one]), ...(remarks === undefined ? [] : [remarks])];
    const body = rows.map(({ name, value, remark }) => {
      const values = NETWORKS.map((one, i) => (one === network ? value : (before.get(name)?.[i + 1] ?? "")));
      return [name, ...values, ...(remarks === undefined ? [] : [remark ?? ""])];
    });
    return `\n## ${section}\n\n${about}\n\n${[head, head.map(() => "---"), ...body].map(lineOf).join("")}`;
  });
  return `${INTRODUCTION}${sections.join("")}`;
}

const NUMBER = /-?\d[\d,]*(?:\.\d+)?/g;

/** Lines of two texts that differ by more than a share in any number, or in anything else. */
export function differences(written: string, found: string, share: number): readonly string[] {
  const [a, b] = [written, found].map((text) => text.split("\n")) as [string[], string[]];
  const lines = Array.from({ length: Math.max(a.length, b.length) }, (_, i) => [a[i] ?? "", b[i] ?? ""] as const);
  return lines.filter(([was, is]) => !alike(was, is, share)).map(([was, is]) => `${was}  ->  ${is}`);
}

function alike(was: string, is: string, share: number): boolean {
  if (was.replace(NUMBER, "#") !== is.replace(NUMBER, "#")) return false;
  const [a, b] = [was, is].map((line) => (line.match(NUMBER) ?? []).map((text) => Number(text.replaceAll(",", ""))));
  return (a ?? []).every((value, i) => Math.abs(value - (b?.[i] ?? Number.NaN)) <= share * Math.abs(value) + 1e-6);
}
