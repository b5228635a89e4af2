// Plays seeds of the simulation: `pnpm test:simulation [--seeds N] [--seed S]`. See docs/contributing/simulation.md.
// The last line is `N passed, N failed, 0 skipped`. The exit code is 1 if a seed failed, and 2 for a usage error.
import { randomInt } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { main } from "../../scripts/lib/main.ts";
import { SeedPlayer } from "./seed-player.ts";

const USAGE = `Usage: pnpm test:simulation [options]

Plays random jobs, workers and faults on a virtual clock, and checks the outcome.

  --seeds N  play N consecutive seeds (default: 10, or 1 with --seed)
  --seed S   begin with this seed (default: a random one)
  --jobs N   play N seeds at once (default: one for each core)`;

const OPTIONS = {
  seeds: { type: "string" },
  seed: { type: "string" },
  jobs: { type: "string" },
  help: { type: "boolean" },
} as const;
const LARGEST = { seed: 2 ** 31 - 1, seeds: 1_000_000, jobs: 64 } as const;

const say = (line: string): boolean => process.stdout.write(`${line}\n`);

function positive(name: keyof typeof LARGEST, text: string | undefined, usual: number): number {
  if (text === undefined) return usual;
  if (/^[1-9]\d*$/.test(text) && Number(text) <= LARGEST[name]) return Number(text);
  throw new Error(`--${name} takes a whole number from 1 to ${LARGEST[name]}, not "${text}"`);
}

await main(async () => {
  const { values } = parseArgs({ options: OPTIONS });
  if (values.help) return say(USAGE);
  const first = positive("seed", values.seed, randomInt(1, 2 ** 30));
  const count = positive("seeds", values.seeds, values.seed === undefined ? 10 : 1);
  const jobs = positive("jobs", values.jobs, availableParallelism());
  const shared = mkdtempSync(join(tmpdir(), "conun-test-run-"));
  process.env.CONUN_TEST_SHARED = shared;
  process.setMaxListeners(0).once("exit", () => rmSync(shared, { recursive: true, force: true }));
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => process.exit(130));

  const waiting = Array.from({ length: count }, (_, at) => first + at).values();
  const failed: number[] = [];
  const playAll = async (): Promise<void> => {
    using player = new SeedPlayer();
    for (const seed of waiting) {
      const { isPassed, text } = await player.play(seed);
      if (!isPassed) failed.push(seed);
      say(`${isPassed ? "ok    " : "FAILED"} seed ${seed}: ${text}`);
    }
  };
  await Promise.all(Array.from({ length: Math.min(jobs, count) }, playAll));
  for (const seed of failed) say(`To repeat a failure: pnpm test:simulation --seed ${seed}`);
  say(`${count - failed.length} passed, ${failed.length} failed, 0 skipped`);
  return failed.length === 0 ? 0 : 1;
}, 2);
