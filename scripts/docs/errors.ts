import { cliErrors } from "@conun/cli/internal";
import { networkErrors } from "@conun/network-node/internal";
import { payNodeErrors } from "@conun/pay-node/internal";
import { contractErrorCode, contractErrors, exitCode, sdkErrors } from "@conun/sdk";
import { economyErrors } from "@conun/sdk/economy";
import type { ErrorTable } from "@conun/sdk/internal";
import { payErrors } from "@conun/sdk/pay";
import { storageErrors } from "@conun/sdk/storage";
import { TrapReason } from "@conun/vm";
import { ContainerTrap } from "@conun/vm/internal";
import { workerErrors } from "@conun/worker-node/internal";
import { subgraphErrors } from "../../subgraph/node/errors.ts";
import { entriesTold } from "./comments.ts";
import { heading, type Page, table } from "./page.ts";

const EXITS: Readonly<Record<keyof typeof exitCode, string>> = {
  ok: "Success.",
  unexpected: "An unexpected failure, or a program trapped or exited with a non-zero code.",
  usage: "Invalid arguments, configuration or names.",
  noMatch: "No worker took the job, or no result was accepted.",
  budget: "The budget or amount is too small.",
  timeout: "A timeout expired.",
  verification: "Data does not match what is recorded on chain.",
  chain: "The chain or a contract rejected the request, or no node responded.",
  storage: "Data could not be stored or fetched.",
  program: "The virtual machine rejected the program.",
  wallet: "A problem with a key, password, signature or gas balance.",
  detached: "The caller stopped waiting. The job continues.",
};

const INTRODUCTION = `Search this page for your error code. A code never changes its meaning. With \`--output json\`, a command prints an error as
\`{ "code", "message", "hint", "exitCode", "causes" }\`. For tasks and jobs that fail, see [failures and retries](../guides/failures.md).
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
  return `## ${title}\n\n${about}\n\n${table(["Code", "Exit code", "Cause", "What to do"], rows)}`;
}

/** The error codes of the published packages. */
export function errorCodes(): string[] {
  const tables = [sdkErrors, storageErrors, workerErrors, cliErrors, networkErrors, payErrors, payNodeErrors];
  const reverts = Object.keys({ ...contractErrors, ...economyErrors }).map(contractErrorCode);
  return [...new Set([...tables.flatMap(Object.keys), ...reverts])];
}

/** Why tasks trap: no error, but looked for where errors are. */
function trapsSection(): string {
  const rows = Object.entries({ TrapReason, ContainerTrap }).flatMap(([list, reasons]) => {
    const { entries } = entriesTold("vm/src/trap.ts", list);
    return Object.entries(reasons).map(([name, code]) => [String(code), `\`${name}\``, entries.get(name) ?? ""]);
  });
  return `## Traps\n\nA trap is not an error of the market. It is the task's result, and the worker is paid for it.\n\n${table(["Trap", "Name", "Cause"], rows)}`;
}

export const errorsPage: Page = {
  file: "docs/reference/errors.md",
  make: () => {
    const exits = Object.entries(exitCode).map(([name, code]) => [String(code), EXITS[name as keyof typeof EXITS]]);
    return [
      heading("Errors"),
      INTRODUCTION,
      `## Exit codes\n\n${table(["Exit code", "Meaning"], exits)}`,
      trapsSection(),
      section("SDK", "Thrown by `@conun/sdk` and the packages that use it.", sdkErrors),
      section("Storage", "Thrown when data is stored or fetched.", storageErrors),
      section(
        "Contracts",
        "Contract reverts, thrown as `ContractError` with `errorName` and `values`.",
        contractErrors,
        contractErrorCode,
      ),
      section(
        "Economy",
        "Reverts of the sale, vault, fee, research, treasury and governance contracts. Import `@conun/sdk/economy` to decode them.",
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
      section("Subgraph", "Thrown by `dev:graph`, which runs the subgraph in a checkout.", subgraphErrors),
    ].join("\n");
  },
};
