// What disputes cost: gas of games and of demands, and time. Parts: games, demands, resolve, replays, watch.
import { demandRows } from "./dispute/demands.ts";
import { gameRows } from "./dispute/games.ts";
import { replayRows } from "./dispute/replays.ts";
import { resolveRows } from "./dispute/resolve.ts";
import { watchRows } from "./dispute/watch.ts";
import { runParts } from "./lib/parts.ts";
import type { Bench } from "./lib/report.ts";

const PARTS = { games: gameRows, demands: demandRows, resolve: resolveRows, replays: replayRows, watch: watchRows };

export const run: Bench = (context) => runParts(context.args, Object.entries(PARTS), context);
