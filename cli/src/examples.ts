import { everyCommand } from "@conun/worker-node/cli";
import type { Command } from "commander";

const ADDRESS = "0x70997970C51812dc3A010C7d01b50e0d17dc79C8";

/** Command lines, without `conun`. The help of a command shows those that begin with its name. */
const EXAMPLES = [
  "demo",
  "demo --out my-demo --no-wait",
  "job run mean.py --input numbers.txt",
  "job map mean.py inputs --out results",
  "job map fit.py --csv samples.csv --join fitted.csv --budget 5",
  "job estimate mean.py inputs",
  "job list --limit 10",
  "job describe 0x1a2b3c4d",
  "job get 0x1a2b3c4d --out results",
  "job retry 0x1a2b3c4d --failed",
  "job explain 0x1a2b3c4d 0 --replay",
  "job cancel 0x1a2b3c4d",
  "pipeline run pipeline.toml --budget 5",
  "pipeline explain pipeline.toml",
  "audit-job 0x1a2b3c4d --share 0.05 --challenge",
  "dispute list --job 0x1a2b3c4d",
  "dispute open 0x1a2b3c4d --batch 0 --slot 0 --position 3",
  "dispute verify-evidence evidence.json",
  "validate mean.wasm --input numbers.txt",
  "program new mean --lang python",
  "program check mean.py --input numbers.txt --expect expected.txt",
  "program pack fit.py --files data --out fit.wasm",
  "vm run mean.wasm --input numbers.txt",
  "vm trace mean.wasm --from 1000 --count 20",
  "dev --workers 4",
  "network new lab --here 4",
  "network start lab",
  "network status --network https://node.example.org:8600",
  "storage start --data-dir blocks --quota 10240",
  "wallet new",
  "wallet fund --amount 100",
  "wallet show",
  `wallet send ${ADDRESS} 12.5`,
  "prepaid deposit 50",
  "sale show",
  "sale buy 1.5 --with ETH --permit permit.json",
  "vesting show",
  "fees show",
  "research list",
  "research donate 100",
  "treasury show",
  "vote list",
  "vote delegate",
  "pay deposit 20",
  'pay till open --name "Corner Shop"',
  "pay till charge 3.5 Tea",
  "pay hub --fee 0.5",
  "pay shop shop.toml --example",
  "pay list send payouts.csv --key 2027-01",
  "pay fetch https://shop.example.org/article --max 0.5",
  "gateway --program mean=mean.wasm --margin 20",
];

/** The commands whose first example `conun --help` shows. */
const OVERVIEW = ["demo", "dev", "program new", "job run", "job map", "network new", "wallet show", "pay deposit"];

const examplesOf = (name: string): string[] => EXAMPLES.filter((line) => `${line} `.startsWith(`${name} `));

/** The name of a command below the root, such as `job map`. */
const nameOf = (command: Command): string =>
  command.parent === null ? "" : `${nameOf(command.parent)} ${command.name()}`.trim();

/** Appends examples to the help of the program and of each command that has some. */
export function addExamples(program: Command): void {
  const overview = OVERVIEW.flatMap((name) => examplesOf(name).slice(0, 1));
  for (const command of everyCommand(program)) {
    const lines = command === program ? overview : examplesOf(nameOf(command));
    if (lines.length === 0) continue;
    command.addHelpText("after", `\nExamples:\n${lines.map((line) => `  ${program.name()} ${line}`).join("\n")}`);
  }
  program.addHelpText("after", `\nRun \`${program.name()} COMMAND --help\` for a command's options and examples.`);
}
