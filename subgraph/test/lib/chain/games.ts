import { follow, getDemandStatus, getGameClock, NEW_TRAIL, trailEvent } from "@conun/sdk";
import type { DisputeEvent } from "@conun/sdk/internal";
import { eventId, turnId } from "../ids.ts";
import type { Row, Table } from "../tables.ts";
import { constant, type Ledger, named } from "./ledger.ts";

/** Games, their moves and demands: the resolver's views, and what a player reads out of the events. */
export async function gameTables(ledger: Ledger): Promise<Table[]> {
  const { client, games, timeOf } = ledger;
  const begun = named(games, "PositionChallenged");
  const challenges = begun.map(({ id, jobId, batch, slot, turn, position, challenger, bond, answerBy, log }) => {
    const seat = { "job.id": jobId, "assignment.id": turnId(jobId, batch, slot, turn), "game.id": id };
    const place = { block: log.blockNumber, time: timeOf(log), transaction: log.transactionHash };
    return [id, { ...seat, position, challenger, bond, answerBy, ...place }] as const;
  });
  const demands = named(games, "ChunkDemanded").map(async (event) => {
    const { id, jobId, batch, slot, turn, demander, kind, position, index, payment, answerBy } = event;
    const { state } = await getDemandStatus(client, { id });
    const end = named(games, "DemandEnded").find((one) => one.id === id);
    const shown = named(games, "ChunkShown").find((one) => one.id === id);
    const challenge = named(games, "DemandFollowed").find((one) => one.id === id);
    const followed = challenge ?? named(games, "ChunkDemanded").find(({ previous }) => previous === id);
    const seat = {
      "job.id": jobId,
      "assignment.id": turnId(jobId, batch, slot, turn),
      demander,
      ending: end ? constant(end.ending) : followed && "FOLLOWED",
      ...{ payee: shown?.payee, until: shown?.until },
      "previous.id": BigInt(event.previous) === 0n ? undefined : event.previous,
      "game.id": challenge?.game,
      ...{ time: timeOf(event.log), transaction: event.log.transactionHash },
    };
    return [id, { ...seat, kind: constant(kind), position, index, payment, answerBy, state: constant(state) }] as const;
  });
  return [
    { name: "challenges", rows: new Map(challenges) },
    { name: "games", rows: new Map(await Promise.all(begun.map(({ id }) => gameRow(ledger, id)))) },
    { name: "moves", rows: new Map(games.flatMap((event) => moveRow(ledger, event))) },
    { name: "demands", rows: new Map(await Promise.all(demands)) },
  ];
}

/** The one row of a move; none for another event. */
function moveRow({ timeOf }: Ledger, event: DisputeEvent): [string, Row][] {
  const row = (kind: string, round: number | bigint, states: readonly string[], part?: bigint): [string, Row][] => {
    const place = { time: timeOf(event.log), transaction: event.log.transactionHash };
    return [[eventId(event.log), { "game.id": (event as { id: string }).id, kind, round, states, part, ...place }]];
  };
  if (event.name === "PositionOpened") return row("OPEN", 0, [event.first, event.last]);
  if (event.name === "SegmentDivided") return row("DIVIDE", event.round, event.midpoints);
  if (event.name === "PartPicked") return row("PICK", event.round, [event.before, event.end], event.part);
  return [];
}

async function gameRow({ client, games, timeOf }: Ledger, id: string): Promise<[string, Row]> {
  const own = games.filter((event): event is DisputeEvent => "id" in event && event.id === id);
  const steps = own.map(trailEvent).filter((step) => step !== undefined);
  const { segment, start } = steps.reduce(follow, NEW_TRAIL);
  const { state, round, defenderBond } = await getGameClock(client, { id: id as `0x${string}` });
  const [over] = named(own, "GameOver");
  return [
    id,
    {
      "resolver.id": client.deployment.disputeGame,
      ...{ state: constant(state), round, defenderBond, defender: segment?.defender },
      ...{ before: segment?.before, after: segment?.end, firstStep: start },
      ...{ winner: over?.winner, ending: over && constant(over.ending), amount: over?.amount ?? 0n },
      endedAt: over && timeOf(over.log),
    },
  ];
}
