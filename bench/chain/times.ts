import type { Hex } from "@conun/sdk";
import { windowSeconds } from "@conun/sdk/protocol";
import type { Market } from "../../test/lib/market.ts";
import type { Person } from "../../test/lib/person.ts";
import { until } from "../../test/lib/until.ts";
import { median, round } from "../lib/figures.ts";
import type { Row } from "../lib/report.ts";
import { withCrew } from "./stage.ts";
import { map, PRIMES } from "./tasks.ts";

const RUNS = 3;
/** Primes up to here take about a second. */
const A_SECOND = "50000000\n";
/** As many as a local network has. */
const WORKERS = 2;

/** How long a requester waits for a task of a second. */
export function times(market: Market, person: Person, signal: AbortSignal): Promise<Row[]> {
  return withCrew(market, WORKERS, signal, async () => {
    const looker = await market.requester(0n);
    const [results, payments]: [number[], number[]] = [[], []];
    let window = 0;
    for (let run = 0; run < RUNS; run++) {
      const printed = await map(person, [PRIMES, "--lines", "-", "--no-wait", "--output", "json"], A_SECOND);
      const job = await looker.attach((JSON.parse(printed) as { jobId: Hex }).jobId);
      const posted = await looker.client.provider.getBlock((await job.state()).postedBlock);
      const seconds = () => round(Date.now() / 1000 - (posted?.timestamp ?? 0));
      for await (const _ of job.results({ final: false, check: false, signal })) break;
      results.push(seconds());
      await until("it is paid", async () => (await job.state()).batches.get(0n)?.status === "settled");
      payments.push(seconds());
      window = windowSeconds(job.spec, (await job.state()).batches.get(0n)?.totalSteps);
    }
    const row = (name: string, all: readonly number[], goal: number, what: string): Row => {
      const note = `a task of a second, from the block that posts it to ${what}, median of ${all.join(", ")}`;
      return { name, value: median(all), unit: "s", goal, note };
    };
    return [
      row("result_s", results, 6, "its result"),
      row("paid_s", payments, 15, `its payment, with a window of ${window} s`),
    ];
  });
}
