import { cliErrors } from "@conun/cli";
import { networkErrors } from "@conun/network-node";
import { payNodeErrors } from "@conun/pay-node";
import { contractErrorCode, contractErrors, type ErrorTable, exitCode, sdkErrors } from "@conun/sdk";
import { economyErrors } from "@conun/sdk/economy";
import { payErrors } from "@conun/sdk/pay";
import { storageErrors } from "@conun/sdk/storage";
import { TrapReason } from "@conun/vm";
import { workerErrors } from "@conun/worker-node";
import { subgraphErrors } from "../../subgraph/node/errors.ts";
import { entriesTold } from "./comments.ts";
import { heading, type Page, table } from "./page.ts";

const EXITS: Readonly<Record<keyof typeof exitCode, string>> = {
  ok: "it worked",
  unexpected: "something failed that should not have, or a program ended with a trap or an exit code other than 0",
  usage: "the call is wrong: arguments, configuration, names",
  noMatch: "no worker took the work, or no result was accepted",
  budget: "the money named is not enough",
  timeout: "time is over",
  verification: "data does not match what the chain holds",
  chain: "the chain or a contract refused, or no node answers",
  storage: "data cannot be stored or fetched",
  program: "the machine does not run the program",
  wallet: "keys, passwords, signatures, gas",
  detached: "the caller stopped waiting; the job goes on",
};

const INTRODUCTION = `Search this page for the code that you were shown. Codes never change their meaning. With \`--output json\` a command
prints an error as \`{ "code", "message", "hint", "exitCode", "causes" }\`.
`;

function section(
  title: string,
  about: string,
  errors: ErrorTable,
  codeOf: (name: string) => string = (name) => name,
): string {
  const rows = Object.entries(errors).map(([name, { exit, what, hint }]) => {
    const code = codeOf(name) === name ? `\`${name}\`` : `\`${codeOf(name)}\`<br>${name}`;
    return [code, String(exit), what, hint];
  });
  return `## ${title}\n\n${about}\n\n${table(["code", "exit", "when", "what to do"], rows)}`;
}

/** Why tasks trap: no error, but looked for where errors are. */
function trapsSection(): string {
  const { entries } = entriesTold("vm/src/trap.ts", "TrapReason");
  const rows = Object.entries(TrapReason).map(([name, code]) => [String(code), `\`${name}\``, entries.get(name) ?? ""]);
  return `## Traps\n\nA task that traps has a result, and is paid.\n\n${table(["trap", "name", "when"], rows)}`;
}

export const errorsPage: Page = {
  file: "docs/reference/errors.md",
  make: () => {
    const exits = Object.entries(exitCode).map(([name, code]) => [String(code), EXITS[name as keyof typeof EXITS]]);
    return [
      heading("Errors"),
      INTRODUCTION,
      `## Exit codes\n\n${table(["exit", "meaning"], exits)}`,
      trapsSection(),
      section("SDK", "Thrown by `@conun/sdk` and everything that stands on it.", sdkErrors),
      section("Storage", "Thrown where data is stored or fetched.", storageErrors),
      section(
        "Contracts",
        "Reverts of the contracts, as `ContractError` with `errorName` and `values`.",
        contractErrors,
        contractErrorCode,
      ),
      section(
        "Economy",
        "Reverts of sale, vaults, fees, research, treasury and votes, once `@conun/sdk/economy` is imported.",
        economyErrors,
        contractErrorCode,
      ),
      section("Worker", "Thrown by `conun-worker`.", workerErrors),
      section("Command line", "Thrown by `conun`.", cliErrors),
      section("Network", "Thrown by `conun network`.", networkErrors),
      section("Payments", "Thrown by `@conun/sdk/pay`, `conun pay` and `conun gateway`.", {
        ...payErrors,
        ...payNodeErrors,
      }),
      section("Subgraph", "Thrown by what runs the subgraph in a checkout (`dev:graph`).", subgraphErrors),
    ].join("\n");
  },
};
