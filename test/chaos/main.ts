// Checks that a fleet of fifty nodes keeps working while everything around it fails, loses no money, and logs what is
// wrong and what to do: `pnpm test:chaos [--minutes N] [--seed N]`. Ten minutes simulate a day of chain time; .ci/run
// simulates one.
import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { seeded } from "../../worker-node/test/lib/seeded.ts";
import { Cafe } from "./cafe.ts";
import { booksOf, describeBooks, profitOf } from "./profit.ts";
import { reckon, waitForPay } from "./reckoning.ts";
import { mute, table } from "./report.ts";
import { play } from "./script.ts";

const MINUTES = 30;
/** Minutes at the end in which nothing fails, so that all can be paid. */
const CALM_MINUTES = 2;
/** Until then everything has to be paid; it takes a minute where machines are fast. */
const PAY_SECONDS = 300;
const USAGE = "pnpm test:chaos [--minutes N] [--seed N]";
/** Says that disks can be mounted here that vanish with the process. */
const APART = "CONUN_CHAOS_APART";

function number(text: string | undefined, otherwise: number): number {
  const value = Number(text ?? otherwise);
  if (!(value > 0)) throw new Error(`No number: ${text}. Usage: ${USAGE}`);
  return value;
}

async function run(minutes: number, seed: number): Promise<number> {
  const began = Date.now();
  const tell = (line: string) => process.stderr.write(`${Math.round((Date.now() - began) / 1000)} s  ${line}\n`);
  process.stdout.write(`seed ${seed}, ${minutes} minutes\n`);
  const cafe = await Cafe.open();
  let ok = false;
  try {
    if (cafe.disk === undefined) process.stdout.write("SKIPPED: no disk can be mounted here, so none becomes full\n");
    if (cafe.seats.display === undefined) process.stdout.write("SKIPPED: there is no Xvfb, so no X server ends\n");
    await cafe.work();
    cafe.stream.start();
    tell(`${cafe.seats.count} seats compute`);
    const until = began + (minutes - CALM_MINUTES) * 60_000;
    const accounts = await play(cafe, { random: (lane) => seeded(seed + lane), until, tell });
    tell("calm");
    await cafe.stream.stop();
    const { failures, jobs } = cafe.stream;
    const unpaid = await waitForPay(jobs, PAY_SECONDS);
    await cafe.retired();
    const wrong = [...(await reckon(cafe, unpaid))];
    for (const name of mute(accounts)) wrong.push(`the log does not say what "${name}" is, and what to do`);
    const books = await booksOf(cafe, minutes);
    if (profitOf(books) <= 0n) wrong.push("the owner has paid to work");
    process.stdout.write(`${table(accounts)}\n${jobs.length} jobs, posting failed ${failures.length} times\n`);
    process.stdout.write(`${describeBooks(books)}\n`);
    process.stdout.write(wrong.length === 0 ? "nothing was lost\n" : `WRONG:\n${wrong.join("\n")}\n`);
    ok = wrong.length === 0;
  } finally {
    await cafe.close();
    if (ok) cafe.market.remove();
    else process.stdout.write(`All logs are in ${cafe.market.folder}; again: pnpm test:chaos --seed ${seed}\n`);
  }
  return ok ? 0 : 1;
}

for (const name of ["SIGINT", "SIGTERM"]) process.once(name, () => process.exit(130)); // ends what was started, too
const { values } = parseArgs({ options: { minutes: { type: "string" }, seed: { type: "string" } } });
const minutes = number(values.minutes, MINUTES);
const seed = number(values.seed, 1 + Math.floor(Math.random() * 1e9));
const apart = ["--user", "--map-root-user", "--mount"];
if (process.env[APART] === undefined && spawnSync("unshare", [...apart, "true"]).status === 0) {
  const args = [...process.execArgv, fileURLToPath(import.meta.url), "--minutes", `${minutes}`, "--seed", `${seed}`];
  const env = { ...process.env, [APART]: "1" };
  process.execve?.("/usr/bin/env", ["env", "unshare", ...apart, process.execPath, ...args], env);
}
process.exit(await run(minutes, seed));
