import {
  batchRange,
  type Client,
  divideGame,
  follow,
  getAssignment,
  type Hex,
  isContractError,
  type JobSpec,
  midpointSteps,
  NEW_TRAIL,
  openGame,
  openingOf,
  trailEvent,
  watchDisputeEvents,
} from "@conun/sdk";
import type { DisputeEvent, DisputeSource, Game, Opening, Trail } from "@conun/sdk/internal";
import {
  initialOpening,
  type Origins,
  pinWithOrigins,
  resultTree,
  type TraceableProgram,
  toHex,
  traceStep,
} from "@conun/vm";
import { TaskTrace } from "@conun/vm/internal";
import type { Forger } from "./forger.ts";

export const ROUNDS = 7;
/** So many steps on there is always a float operation. */
const NEAR = 1_000;
const FLOAT_ARITHMETIC = /^f64\.(add|sub|mul|div)$/;

/** Programs of games: made once, since the first answers are due in seconds. */
const programs = new WeakMap<Uint8Array, TraceableProgram>();

/** What a forger says in one game. */
interface Case {
  readonly game: Game;
  readonly spec: JobSpec;
  trail: Trail;
  open(): Promise<Opening | undefined>;
  /** States after so many steps, ascending. */
  states(steps: readonly number[]): Promise<Hex[]>;
}

/**
 * Has a forger stand by its results: it answers every challenge, and plays to the last step.
 *
 * @param client With the forger's key.
 * @param onError Hears why a move failed, and the forger plays on; without it, that is thrown.
 */
export async function deny(
  client: Client,
  forger: Forger,
  source: DisputeSource,
  signal: AbortSignal,
  onError?: (error: unknown) => void,
): Promise<void> {
  const cases = new Map<Hex, Case>();
  const answer = async (event: DisputeEvent): Promise<void> => {
    if (event.name === "PositionChallenged") {
      const { id, jobId, batch, slot, turn, position, challenger } = event;
      const found = await prepare(client, forger, source, { jobId, batch, slot, turn, position, challenger }, signal);
      if (found === undefined) return;
      cases.set(id, found);
      const opening = await found.open();
      if (opening !== undefined) await openGame(client, { game: found.game, spec: found.spec, opening, signal });
    }
    const step = trailEvent(event);
    const found = "id" in event ? cases.get(event.id) : undefined;
    if (step === undefined || found === undefined) return;
    found.trail = follow(found.trail, step);
    const { segment, round, start, midpoints } = found.trail;
    if (segment === undefined || midpoints !== undefined || event.name !== "PartPicked" || round === ROUNDS) return;
    const states = await found.states(midpointSteps(round, start));
    await divideGame(client, { game: found.game, segment, midpoints: states, signal });
  };
  for await (const { events } of watchDisputeEvents(client, { signal })) {
    for (const event of events) {
      await answer(event).catch((error: unknown) => {
        // A result can have several challengers. When one of them refutes it, the other games end at any move.
        if (isContractError(error, "GameStateWrong", "ClockRanOut")) return;
        if (signal.aborted || onError === undefined) throw error;
        onError(error);
      });
    }
  }
}

/** The next float operation from a step on, in the program as its author wrote it: that is easier to see than a jump. */
async function nextFloatOperation(
  trace: TaskTrace,
  origins: Origins,
  from: number,
  signal: AbortSignal,
): Promise<number> {
  for (let step = from; step < from + NEAR; step++) {
    const found = await trace.at(step, (machine) => traceStep(machine, origins), { signal });
    const own = found?.origin?.module === "program" && found.origin.offset !== undefined;
    if (own && FLOAT_ARITHMETIC.test(found.instruction)) return step;
  }
  return from;
}

function traceable(program: Uint8Array): TraceableProgram {
  const found = programs.get(program) ?? pinWithOrigins(program);
  programs.set(program, found);
  return found;
}

/** A trace that is true to its middle, and that of another input from there on; nothing if the result is not the forger's. */
async function prepare(
  client: Client,
  forger: Forger,
  source: DisputeSource,
  game: Game,
  signal: AbortSignal,
): Promise<Case | undefined> {
  const { jobId, batch, slot, position } = game;
  const { spec, program, inputs } = await source.job(jobId, { signal });
  const { firstTask, count } = batchRange(spec, batch);
  const first = Number(firstTask);
  const leaves = forger.leaves(jobId, first, count);
  if (leaves.length < count) return undefined;
  const tree = resultTree(leaves);
  const { commitmentOrRoot } = await getAssignment(client, { jobId, batch, slot, signal });
  if (toHex(tree.root) !== commitmentOrRoot) return undefined;

  const index = first + Number(position);
  const [stored, proof] = await Promise.all([
    inputs.tasks(index, index + 1, { signal }),
    inputs.proof(index, { signal }),
  ]);
  const region = stored[0]?.region;
  if (region === undefined) return undefined;
  const { image, origins } = traceable(program);
  const { steps, pages, outputBytes } = spec.limits;
  const limits = { steps, pages: Number(pages), outputLimit: Number(outputBytes) };
  const truth = new TaskTrace(image, { input: region, ...limits });
  const other = new TaskTrace(image, { input: forger.swap(region), ...limits });
  const end = await other.end({ signal });
  const half = Math.floor(Math.min((await truth.end({ signal })).steps, end.steps) / 2);
  const liesFrom = 1 + (await nextFloatOperation(truth, origins, half, signal));

  const states = async (asked: readonly number[]): Promise<Hex[]> => {
    const right = asked.filter((step) => step < liesFrom);
    const told = [
      ...(await truth.statesAt(right, { signal })),
      ...(await other.statesAt(asked.slice(right.length), { signal })),
    ];
    return told.map((state) => toHex(state));
  };
  const open = async () => {
    const { inputRoot, path: taskPath } = proof;
    const task = { inputRoot, taskPath, first: initialOpening(image, region), end };
    const opening = openingOf(tree, leaves, Number(position), task);
    return opening && { ...opening, midpoints: await states(midpointSteps(0, 0)) };
  };
  return { game, spec, trail: NEW_TRAIL, open, states };
}
