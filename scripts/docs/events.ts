import { globSync, readFileSync } from "node:fs";
import { disputeGameAbi, jobMarketAbi, workerRegistryAbi } from "@conun/contracts";
import type { AbiItem, AbiParameter } from "../../sdk/src/protocol/abi/types.ts";
import { at, ROOT } from "../lib/workspace.ts";
import { heading, type Page, table } from "./page.ts";

const CONTRACTS: readonly (readonly [name: string, about: string, abi: readonly AbiItem[]])[] = [
  ["JobMarket", "Jobs, their batches and their money; governance of the market.", jobMarketAbi],
  ["WorkerRegistry", "Stake, operators, slashes.", workerRegistryAbi],
  ["DisputeGame", "Challenges, games and data requests.", disputeGameAbi],
];

/** Events of standards that the contracts follow. */
const STANDARD = new Set(["EIP712DomainChanged"]);

const INTRODUCTION = `What the contracts tell. *Indexed* parameters can be filtered by. \`eventTopics\` of \`@conun/contracts\` has the topics,
\`getMarketEvents\` and \`watchMarketEvents\` of \`@conun/sdk\` read events and survive reorganisations. The token's events are
those of ERC-20, ERC-5267 and ERC-5805, the timelock's those of OpenZeppelin's \`TimelockController\`.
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
      return `## ${name}\n\n${about}\n\n${table(["event", "when", "parameters"], rows)}`;
    });
    return [heading("Events"), INTRODUCTION, ...sections].join("\n");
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
            .replaceAll(/ @(?:dev|param) /g, " ")
            .trim(),
        ] as const;
      },
    ),
  );
  return new Map(found);
}
