import { sameAddress } from "@conun/sdk";
import { failuresIn, gasOf, Ledger } from "../../test/lib/ledger.ts";
import type { Market } from "../../test/lib/market.ts";
import type { Person } from "../../test/lib/person.ts";
import { round } from "../lib/figures.ts";
import type { Row } from "../lib/report.ts";
import { withCrew } from "./stage.ts";
import { DIGITS, lines, map } from "./tasks.ts";

const TASKS = 200;

/** What workers lose to one another on a job of many short tasks. */
export function races(market: Market, person: Person, workers: number, signal: AbortSignal): Promise<Row[]> {
  return withCrew(market, workers, signal, async (crew) => {
    const ledger = await Ledger.open(market.node);
    await map(person, [DIGITS, "--lines", "-"], lines(TASKS));
    const operators = crew.workers.map(({ operator }) => operator);
    const own = (await ledger.close()).filter(({ from }) => operators.some((one) => sameAddress(one, from)));
    const claims = own.filter(({ call }) => call.startsWith("claim"));
    const lost = own.filter(({ failure }) => failure !== undefined);
    const failed = claims.filter(({ failure }) => failure !== undefined).length;
    return [
      {
        ...{ name: `failed_${workers}`, value: round(failed / claims.length), unit: "of claims" },
        ...{
          goal: workers === 4 ? 0.02 : null,
          note: `${failed} of ${claims.length}, ${TASKS} short tasks${failuresIn(own)
            .map((line) => `; ${line}`)
            .join("")}`,
        },
      },
      {
        ...{ name: `lost_gas_${workers}`, value: round(gasOf(lost) / gasOf(own)), unit: "of workers' gas" },
        goal: workers === 4 ? 0.01 : null,
      },
    ];
  });
}
