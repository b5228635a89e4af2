// Checks that random modules give the same results on V8's two compilers, both interpreters and, for a sample, the
// one-step verifier: `pnpm fuzz vm [--minutes N] [--modules N] [--jobs N] [--seed S] [--resume FILE]`. 100,000 modules
// take less than an hour on one core. Programs on which the engines differ are saved in cache/fuzz.
import { dirname } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { runCampaign } from "./campaign.ts";
import { JobProcess } from "./job.ts";
import { report } from "./report.ts";
import { campaignFile, comparedIn, newCampaign, readCampaign } from "./state.ts";
import { findTranslators } from "./translators.ts";

const USAGE = `pnpm fuzz vm [--minutes N] [--modules N] [--jobs N] [--seed S] [--resume FILE]
  --minutes N    ends after so long
  --modules N    ends when engines have been compared on so many modules; say this, --minutes, or both
  --jobs N       processes that work side by side, each with all engines: 1 if left out
  --seed S       makes the same modules again
  --resume FILE  goes on with the campaign that has left this file`;
const FOLDER = fileURLToPath(new URL("../../../cache/fuzz", import.meta.url));
const say = (line: string): boolean => process.stdout.write(`${line}\n`);

function wholeNumber(text: string | undefined, what: string, least = 0): number | undefined {
  if (text === undefined) return undefined;
  const value = Number(text);
  if (text.trim() === "" || !Number.isSafeInteger(value) || value < least) {
    throw new Error(`${what} is no whole number${least > 0 ? ` from ${least} on` : ""}: ${text}. Usage: ${USAGE}`);
  }
  return value;
}

async function main(): Promise<number> {
  const text = { type: "string" } as const;
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { minutes: text, modules: text, jobs: text, seed: text, resume: text },
  });
  const minutes = values.minutes === undefined ? Number.POSITIVE_INFINITY : Number(values.minutes);
  const modules = wholeNumber(values.modules, "--modules", 1) ?? Number.POSITIVE_INFINITY;
  if (positionals.join() !== "vm" || !(minutes > 0) || Math.min(minutes, modules) === Number.POSITIVE_INFINITY) {
    throw new Error(`Usage: ${USAGE}`);
  }
  const count = wholeNumber(values.jobs, "--jobs", 1) ?? 1;
  const seed = wholeNumber(values.seed, "--seed") ?? Math.floor(Math.random() * 2 ** 31);
  const state = values.resume === undefined ? newCampaign(seed) : readCampaign(values.resume);
  const folder = values.resume === undefined ? FOLDER : dirname(values.resume);
  say(`State: ${campaignFile(folder, state.seed)} (go on with --resume)`);
  if (findTranslators().system === undefined) {
    say("skipped: no wasm-opt on PATH; modules come from the grammar and npm's binaryen");
  }
  const jobs = Array.from({ length: count }, () => new JobProcess(folder));
  const end = Date.now() + minutes * 60_000;
  let stopped = false;
  const stop = (): void => {
    stopped = true;
  };
  process.once("SIGINT", stop).once("SIGTERM", stop);
  const until = () => stopped || Date.now() >= end || comparedIn(state) >= modules;
  try {
    await runCampaign(state, { jobs, folder, until, say });
  } finally {
    for (const job of jobs) job.stop();
  }
  for (const line of report(state)) say(line);
  return state.found.length > 0 ? 1 : 0;
}

try {
  process.exitCode = await main();
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = 2;
}
