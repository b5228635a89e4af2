import { globSync, readFileSync } from "node:fs";
import { disputeGameAbi, jobMarketAbi, workerRegistryAbi } from "@conun/contracts";
import type { AbiItem, AbiParameter } from "../../sdk/src/protocol/abi/types.ts";
import { at, ROOT } from "../lib/workspace.ts";
import { heading, type Page, table } from "./page.ts";

const CONTRACTS: readonly (readonly [name: string, about: string, abi: readonly AbiItem[]])[] = [
  ["JobMarket", "Jobs, batches, payments and market governance.", jobMarketAbi],
  ["WorkerRegistry", "Stake, operators and slashing.", workerRegistryAbi],
  ["DisputeGame", "Challenges, disputes and data requests.", disputeGameAbi],
];

/** Events of standards that the contracts follow. */
const STANDARD = new Set(["EIP712DomainChanged"]);

const INTRODUCTION = `The events that the market's contracts emit. Parameters in *italics* are indexed, so you can filter by them. \`eventTopics\` in
\`@conun/contracts\` lists the topics. \`getMarketEvents\` and \`watchMarketEvents\` in \`@conun/sdk\` read events and handle chain
reorganisations. The token emits the events of ERC-20, ERC-5267 and ERC-5805, and the timelock those of OpenZeppelin's
\`TimelockController\`.

The descriptions are the contracts' own comments, which use older terms. The glossary's table of
[released names](glossary.md#released-names) translates them; these are the most common:

| In the contracts | In this manual |
|---|---|
| allotment | stake allocated to an operator |
| demand | data request |
| game, defender | dispute, the challenged worker |
| judge | resolve a dispute |
| keeper | storage attester |
| refuted | proved wrong, or lost by timeout |
| shown | revealed, or published on chain |
| window | challenge window |
`;

/** The events of the contracts that are CONUN's own. */
export const eventsPage: Page = {
  file: "docs/reference/events.md",
  make: () => {
    const notices = noticesOf(globSync("contracts/*/*.sol", { cwd: ROOT }));
    const sections = CONTRACTS.map(([name, about, abi]) => {
      const events = abi.filter(({ type, name = "" }) => type === "event" && !STANDARD.has(name));
      const rows = events.map(({ name: event = "", inputs = [] }) => {
        const notice = notices.get(event);
        if (notice === undefined) throw new Error(`no source says what the event ${event} means`);
        return [`\`${event}\``, notice, inputs.map(parameterText).join(", ")];
      });
      return `## ${name}\n\n${about}\n\n${table(["Event", "Description", "Parameters"], rows)}`;
    });
    return [heading("Contract events"), INTRODUCTION, ...sections].join("\n");
  },
};

function parameterText({ name, type, internalType = type, indexed }: AbiParameter): string {
  const shown = type.startsWith("tuple") ? internalType.replace("struct ", "") : type;
  return `${indexed ? "*" : ""}\`${shown} ${name}\`${indexed ? "*" : ""}`;
}

/** What the comments before events say, by the event's name. */
function noticesOf(files: readonly string[]): ReadonlyMap<string, string> {
  const found = files.flatMap((file) =>
    [...readFileSync(at(file), "utf8").matchAll(/((?:^ *\/\/\/.*\n)+) *event (\w+)/gm)].map(
      ([, comment = "", name = ""]) => {
        const text = comment.replaceAll(/^ *\/\/\/ ?/gm, "").replaceAll(/\s+/g, " ");
        return [
          name,
          text
            .replace(/^@notice /, "")
            .replaceAll(/ @param (\w+) /g, " `$1`: ")
            .replaceAll(" @dev ", " ")
            .trim(),
        ] as const;
      },
    ),
  );
  return new Map(found);
}
