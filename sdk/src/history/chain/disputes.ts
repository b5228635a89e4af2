import type { Client } from "../../client/client.ts";
import { resolverAt } from "../../dispute/events.ts";
import type { DisputeEvent } from "../../protocol/events.ts";
import { CHALLENGED, MOVES, reduceGame } from "../../protocol/game.ts";
import type { Hex } from "../../protocol/primitives.ts";
import { withTimes } from "../blocks.ts";
import { pageOf } from "../page.ts";
import type { DisputesOf, PastDispute, PastDisputes } from "../questions.ts";
import { gather, type Read } from "./read.ts";
import { both, named } from "./wanted.ts";

/** A game without what its block alone tells. */
type GatheredGame = Omit<PastDispute, "challengedAt">;
type Games = Readonly<Record<Hex, GatheredGame>>;

/** Reads a page of games from a resolver's events. */
export async function readDisputes(client: Client, question: DisputesOf): Promise<Read<PastDisputes>> {
  const { jobId, challenger, resolver, signal } = question;
  const { value, ...read } = await gather<Games, DisputeEvent<"PositionChallenged" | (typeof MOVES)[number]>>(
    client,
    {
      question: `disputes ${client.chainId} ${resolver} ${jobId ?? "all"} ${challenger ?? "all"}`.toLowerCase(),
      start: () => ({}),
      wanted: (games) =>
        both(
          named(
            client,
            resolverAt(resolver),
            ["PositionChallenged"],
            undefined,
            jobId && [jobId],
            challenger && [challenger],
          ),
          named(client, resolverAt(resolver), MOVES, (jobId ?? challenger) && (Object.keys(games) as Hex[])),
        ),
      add: (before, events) => {
        const games = { ...before };
        for (const event of events) {
          const game = games[event.id];
          if (event.name === "PositionChallenged") games[event.id] = begun(event);
          else if (game !== undefined) games[event.id] = reduceGame(game, event);
        }
        return games;
      },
    },
    question,
  );
  const page = pageOf(Object.values<GatheredGame>(value), question);
  return { ...read, value: { disputes: await withTimes(client, page, "challengedAt", signal) } };
}

function begun({ id, log, ...event }: DisputeEvent<"PositionChallenged">): GatheredGame {
  const { jobId, batch, slot, turn, position, challenger } = event;
  return { id, jobId, batch, slot, turn, position, challenger, ...CHALLENGED, block: log.blockNumber };
}
