// Finds revealed segments on which no task depends. The market pays for them too, unless a worker challenges them in time.
import type { Ballot, SegmentRequest } from "./chain.ts";
import { availableFor } from "./chain.ts";
import type { Chains, RunReading } from "./chains.ts";
import { revealBlockOf } from "./conduct.ts";
import type { RunView } from "./jobs.ts";
import { candidatesFor, isLive } from "./schedule.ts";
import { attemptAt, batchAt, challengeableAt, checksOf, type Place } from "./votes.ts";

/** The block in which the result at a place was revealed, while that result can be challenged and nobody has done so. */
function revealBlockAt(place: Place): number | undefined {
  const [batch, result] = [batchAt(place), challengeableAt(place)];
  return batch && result?.contests === 0 ? revealBlockOf(place.state, batch.batch, result) : undefined;
}

/** The latest reveal of a result that no confirmer has agreed with or was asked to compare. */
function lastUncheckedOf({ places, tally: { isDecided, leading } }: Ballot): number | undefined {
  const agreed = new Set(isDecided ? leading.map(({ place }) => place) : []);
  const lastDraw = isDecided ? Math.max(...leading.map(({ drawnBlock = 0 }) => drawnBlock)) : 0;
  const blocks = places.flatMap((place) => (agreed.has(place) ? [] : (revealBlockAt(place) ?? [])));
  const last = Math.max(0, ...blocks);
  return last > 0 && last >= lastDraw ? last : undefined;
}

/**
 * The confirmations that no task asks for: of segments that continue a discarded checkpoint, and of differing or ignored results
 * that arrived after their segment was confirmed.
 */
export async function uncheckedRequests(
  view: RunView,
  reading: RunReading,
  chains: Pick<Chains, "ballotOf">,
  signal: AbortSignal,
): Promise<SegmentRequest[]> {
  if (view.stakes === undefined) return [];
  const { conduct } = reading;
  const used = new Set(reading.chains.flatMap(({ places }) => places.map(([first]) => first)));
  const requests: SegmentRequest[] = [];
  for (const [input, places] of reading.places) {
    const [first] = places;
    if (first === undefined || places.every((place) => revealBlockAt(place) === undefined)) continue;
    const ballot = await chains.ballotOf(input, places, conduct.distrusted, signal);
    const since = lastUncheckedOf(ballot);
    if (since === undefined || (used.has(first) && !ballot.tally.isDecided)) continue;
    const attempts = places.map((place) => attemptAt(place, conduct, view.now));
    if (attempts.some((attempt) => attempt.confirmer !== undefined && isLive(attempt))) continue;
    const stakes = availableFor({ claimedAt: view.now, revealedBlock: since }, view, conduct) ?? new Map();
    const owners = candidatesFor({ attempts, tally: ballot.tally }, [...stakes.keys()]);
    if (owners.length === 0) continue;
    const candidates = new Map([...stakes].filter(([owner]) => owners.includes(owner)));
    const from = typeof input === "number" ? input : first;
    requests.push({ input, from, attempts: places.length, since, candidates, checks: checksOf(ballot) });
  }
  return requests;
}
