// Searches for call sequences by which a coalition profits without honest work, or causes honest players a loss: `pnpm
// test:adversary [--minutes N] [--seed S] [--jobs N] [--commit C] [--world W] [--broken RULE]`. Each job is a process
// with the next seed. Each seed's progress is saved in cache/adversary, so a later run resumes as long as the contracts
// are unchanged. `--minutes 0` only reports the findings of all runs. `--commit` searches the market of that commit,
// `--world pay` searches the payment contracts, `--world fleet` public fleets, and `--broken` removes one of their rules.
import { fork } from "node:child_process";
import { once } from "node:events";
import { inspect, parseArgs } from "node:util";
import { main } from "../../scripts/lib/main.ts";
import { codeOf } from "./chain/code.ts";
import type { Worlds } from "./episode.ts";
import { BROKEN_RULES } from "./fleet/episode.ts";
import { searchFleet } from "./fleet/search.ts";
import { knownAs } from "./known.ts";
import { payWorlds } from "./pay/world.ts";
import { Judge } from "./search/judge.ts";
import { asTest } from "./search/print.ts";
import { type Find, signatureOf, step } from "./search/search.ts";
import { type Kept, Store } from "./search/store.ts";
import { marketWorlds } from "./world/market.ts";

const USAGE =
  "pnpm test:adversary [--minutes N] [--seed S] [--jobs N] [--commit C | --world pay|fleet [--broken RULE]]";
/** Sequences after which a search is saved. */
const SAVED_EVERY = 200;

const say = (line: string): void => void process.stdout.write(`${line}\n`);

function numberOf(name: string, text: string, least: number): number {
  const value = Number(text);
  const isWhole = name === "minutes" ? Number.isFinite(value) : Number.isSafeInteger(value);
  if (text === "" || !isWhole || value < least)
    throw new Error(`--${name} ${text}: that is no such number. Usage: ${USAGE}`);
  return value;
}

async function worldsOf({
  world,
  commit,
  broken,
}: Partial<Record<"world" | "commit" | "broken", string>>): Promise<Worlds> {
  if (world === "market" && broken === undefined) return marketWorlds(await codeOf(commit));
  if (world === "pay" && commit === undefined) return payWorlds(broken);
  throw new Error(
    `The worlds are "market", also of a commit, and "pay" and "fleet", also with a broken rule. Usage: ${USAGE}`,
  );
}

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

const printed = (find: Find): string => `// ${knownAs(find) ?? "Not known."}\n${asTest(find)}\n`;

/** A sequence that cannot be played ends no search: it is counted, and the first of its kind is printed. */
function noteFailure(kept: Kept, error: Error): void {
  const kind = error.message.replace(/\b(0x\w+|\d+)/g, "#").slice(0, 60);
  const failure = kept.failures[kind] ?? {
    count: 0,
    first: `Seed ${kept.seed}, sequence ${kept.tried}: ${inspect(error)}`,
  };
  if (failure.count++ === 0) say(`${failure.first}\n`);
  kept.failures[kind] = failure;
}

async function search(worlds: Worlds, seed: number, minutes: number): Promise<void> {
  const store = new Store(worlds.name);
  const judge = new Judge(worlds);
  const kept = store.load(seed);
  const before = kept.seconds - cpuSeconds();
  const end = Date.now() + minutes * 60_000;
  while (Date.now() < end) {
    const find = await step(judge, kept).catch((error: Error) => void noteFailure(kept, error));
    kept.seconds = before + cpuSeconds();
    if (find !== undefined)
      say(`Seed ${seed}, sequence ${kept.tried}, after ${kept.seconds.toFixed(0)} s:\n${printed(find)}`);
    if (find !== undefined || kept.tried % SAVED_EVERY === 0) store.save(kept);
  }
  store.save(kept);
}

/** @returns Whether anything was found that is not known, or could not be played. */
function report(worlds: Worlds): boolean {
  const all = new Store(worlds.name).all();
  const finds = new Map<string, Find>();
  for (const find of all.flatMap((kept) => kept.finds)) finds.set(signatureOf(find), find);
  for (const find of finds.values()) say(printed(find));
  const failures = all.flatMap((kept) => Object.values(kept.failures));
  for (const { count, first } of failures) say(`${count} sequences could not be played, like this one. ${first}\n`);
  const sum = (key: "tried" | "seconds"): number => all.reduce((total, kept) => total + kept[key], 0);
  const hours = (sum("seconds") / 3_600).toFixed(2);
  say(
    `${worlds.name}: ${sum("tried")} sequences in ${hours} hours of CPU with ${all.length} seeds, ${finds.size} finds.`,
  );
  return failures.length > 0 || [...finds.values()].some((find) => knownAs(find) === undefined);
}

/** @returns Whether anything was found. */
async function searchFleets(seed: number, minutes: number, broken: string | undefined): Promise<boolean> {
  if (broken !== undefined && !BROKEN_RULES.includes(broken))
    throw new Error(`The rules are ${BROKEN_RULES.join(", ")}.`);
  const end = Date.now() + minutes * 60_000;
  let tried = 0;
  let finds = 0;
  for await (const { finding, gain, strategy } of searchFleet({ seed, broken })) {
    tried++;
    if (finding !== undefined) say(`${++finds}. ${finding}; it gains the pay of ${gain} tasks: ${inspect(strategy)}`);
    if (Date.now() >= end) break;
  }
  say(`fleet: ${tried} strategies from seed ${seed}, ${finds} finds.`);
  return finds > 0;
}

await main(async () => {
  const text = (otherwise: string) => ({ type: "string", default: otherwise }) as const;
  const named = { type: "string" } as const;
  const what = { world: text("market"), commit: named, broken: named };
  const { values } = parseArgs({ options: { minutes: text("10"), seed: text("1"), jobs: text("1"), ...what } });
  const minutes = numberOf("minutes", values.minutes, 0);
  const [seed, jobs] = [numberOf("seed", values.seed, 0), numberOf("jobs", values.jobs, 1)];
  if (values.world === "fleet" && values.commit === undefined) {
    if (jobs > 1) throw new Error("The fleet search runs in one process. Start another with a different --seed.");
    return (await searchFleets(seed, minutes, values.broken)) ? 1 : 0;
  }
  const worlds = await worldsOf(values);
  if (process.send !== undefined) return search(worlds, seed, minutes);
  if (minutes > 0) {
    // Compiles a commit's contracts, once for all jobs.
    if (values.commit !== undefined) await worlds.begin({ world: "sold", coalition: [] });
    const ends = Array.from({ length: jobs }, (_, job) =>
      once(fork(import.meta.filename, [...process.argv.slice(2), "--seed", `${seed + job}`]), "exit"),
    );
    if ((await Promise.all(ends)).some(([exit]) => exit !== 0)) throw new Error("A search was broken off.");
  }
  return report(worlds) ? 1 : 0;
}, 2);
