import { type Crew, type CrewOptions, hireCrew } from "../../cli/src/local/crew.ts";
import { findGeth, startGeth } from "../../test/lib/geth.ts";
import { Market } from "../../test/lib/market.ts";

/** A lottery as real chains have it; who is silent in a game loses it within two minutes. */
const CHAIN = { lotteryBlocks: 4 };
const GAMES = { answerFloor: 60, gameFloor: 120 };

/** A market on geth where there is one, else on the development chain; both make a block a second. */
export async function openMarket(): Promise<{ readonly market: Market; readonly where: string }> {
  const geth = findGeth();
  if (geth === undefined)
    return { market: await Market.open(CHAIN, GAMES, { blockSeconds: 1 }), where: "on the development chain" };
  return { market: await Market.on(await startGeth(geth), CHAIN, GAMES), where: "on geth" };
}

/** Has workers with the defaults that everybody gets, one core each, as long as `use` takes. */
export async function withCrew<T>(
  market: Market,
  count: number,
  signal: AbortSignal,
  use: (crew: Crew) => Promise<T>,
): Promise<T> {
  const options: CrewOptions = { logLevel: "silent", signal };
  const owners = await Promise.all(Array.from({ length: count }, () => market.account()));
  const crew = await hireCrew(
    market.workplace,
    owners.map((owner) => ({ owner })),
    options,
  );
  try {
    return await use(crew);
  } finally {
    await crew.stop(60);
  }
}
