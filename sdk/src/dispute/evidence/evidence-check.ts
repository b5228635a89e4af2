import { differences, inputRoot, outputRoot, type TracedStep, toHex, verifyResult, verifyTask } from "@conun/vm";
import { MACHINE_VERSION, toBytes } from "@conun/vm/internal";
import { decodeBase64 } from "ethers";
import { failure } from "../../errors/failure.ts";
import type { Hex, JobId } from "../../protocol/primitives.ts";
import { batchRange, decodeJobSpec, encodeJobSpec, jobIdOf } from "../../protocol/spec.ts";
import type { AbortOptions } from "../../storage/storage.ts";
import { resultLeafOf } from "../game/opening.ts";
import { gameId } from "../game/words.ts";
import { placeOf, TRACE_BYTES } from "./decision.ts";
import { type Evidence, REPLAY } from "./evidence.ts";

/** One thing that a bundle shows, or does not. */
export interface EvidenceCheck {
  readonly name: string;
  readonly holds: boolean;
  /** What was found, one sentence; where it does not hold, what was expected instead. */
  readonly text: string;
}

/** What a bundle comes to. */
export interface EvidenceVerdict {
  /** Whether all of it holds, and it shows that the result is wrong. */
  readonly holds: boolean;
  /**
   * Whether program and input give something else than was revealed; undefined if nothing was opened, and for a bundle
   * that does not hold, which shows nothing.
   */
  readonly wrong: boolean | undefined;
  readonly checks: readonly EvidenceCheck[];
  /** What the bundle says and only the chain can confirm, each after "that". */
  readonly unchecked: readonly string[];
  /** The instruction that decided, found again here. */
  readonly place: string | undefined;
}

interface VerifyOptions extends AbortOptions {
  /** The fast one gives the same states sooner; `reference` if left out. */
  readonly interpreter?: "fast" | "reference" | undefined;
}

/**
 * Verifies a bundle without any connection: hashes, trees, and the task carried out again by the reference interpreter.
 * What only the chain can say is not looked at, but listed: that the root was revealed, which states the defender
 * named, and how the game ended.
 *
 * @throws The signal's reason.
 */
export async function verifyEvidence(evidence: Evidence, options: VerifyOptions = {}): Promise<EvidenceVerdict> {
  const checks: EvidenceCheck[] = [];
  const check: Check = (name, holds, found, problem) => {
    checks.push({ name, holds, text: holds ? found : problem });
    return holds;
  };
  const end = (wrong?: boolean, place?: string): EvidenceVerdict => {
    const holds = checks.every((one) => one.holds);
    const shown = holds ? { wrong, place } : { wrong: undefined, place: undefined };
    return { holds, ...shown, checks, unchecked: uncheckedOf(evidence) };
  };
  try {
    return await verify(evidence, check, end, options);
  } catch (error) {
    options.signal?.throwIfAborted();
    check("form", false, "", error instanceof Error ? error.message : String(error));
    return end();
  }
}

/** Notes what was found, or, where something does not hold, what is wrong with it. */
type Check = (name: string, holds: boolean, found: string, problem: string) => boolean;

/** What the bundle says and nothing in it can show. */
function uncheckedOf({ result, said, step, end }: Evidence): string[] {
  return [
    `the tree ${result.root} was revealed`,
    ...(said === null ? [] : [`the defender named ${said.last} as the last state`]),
    ...(step === null ? [] : [`the defender named ${step.said} as the state after step ${step.number}`]),
    ...(end === null
      ? []
      : [
          `transaction ${end.transaction} in block ${end.block} ended the dispute, with ${end.amount} wei for the winner`,
        ]),
  ];
}

async function verify(
  evidence: Evidence,
  check: Check,
  end: (wrong?: boolean, place?: string) => EvidenceVerdict,
  { interpreter = "reference", signal }: VerifyOptions,
): Promise<EvidenceVerdict> {
  const { chainId, machine, market, resolver, game: shown, result, said, step } = evidence;
  const { pinWithOrigins, readStepProof, stepProofRoots, traceOf, traceStep } = await import("../machine.ts");
  const known = machine === MACHINE_VERSION;
  if (!check("machine", known, `The bundle is of machine ${machine}.`, expected(MACHINE_VERSION, machine)))
    return end();
  check(
    "commands",
    evidence.replay.join("\n") === REPLAY.join("\n"),
    "The commands named are those that verify a bundle.",
    "Expected the commands that verify a bundle, found others: do not run them.",
  );
  const spec = decodeJobSpec(evidence.spec);
  const game = { ...shown, jobId: shown.jobId as JobId, batch: BigInt(shown.batch), position: BigInt(shown.position) };
  const jobId = jobIdOf({ chainId, market, spec });
  check(
    "job",
    jobId === game.jobId && encodeJobSpec(spec) === evidence.spec.toLowerCase(),
    `The specification is that of job ${jobId}.`,
    `Expected the specification of job ${game.jobId}, found ${jobId === game.jobId ? "another encoding" : `that of ${jobId}`}.`,
  );
  const id = gameId(chainId, resolver, game);
  check("game", id === evidence.gameId, `The dispute is ${id}.`, expected(id, evidence.gameId));
  const program = decodeBase64(evidence.program);
  const { id: programId, image, origins } = pinWithOrigins(program);
  const isProgram = programId === spec.programId;
  const differing = expected(spec.programId, programId);
  if (!check("program", isProgram, `The program has the id ${programId}.`, differing)) return end();
  const { firstTask, count } = batchRange(spec, game.batch);
  const index = Number(firstTask + game.position);
  const region = decodeBase64(evidence.input.region);
  const path = evidence.input.path.map((node) => toBytes(node));
  const root = inputRoot(region);
  const proof = { tasksRoot: toBytes(spec.tasksRoot), taskCount: Number(spec.taskCount), index, inputRoot: root, path };
  const isInput = verifyTask(proof);
  const other = `Expected the input of task ${index}, found another.`;
  if (!check("input", isInput, `The input is that of task ${index}.`, other)) return end();

  const trace = traceOf(image, region, spec.limits, { interpreter, memoryBytes: TRACE_BYTES });
  const ended = await trace.end({ signal });
  const given = toHex(outputRoot(decodeBase64(evidence.output)));
  const own = toHex(ended.outcome.outputRoot);
  check("true output", given === own, "The task gives the output that the bundle calls true.", expected(own, given));
  if (said === null) {
    check(
      "opening",
      evidence.end?.ending !== "step",
      "The defender did not open the position.",
      "Expected what the defender opened, since a step decided; found nothing.",
    );
    return end();
  }
  const fields = said.leaf;
  const leaf = resultLeafOf({
    ...fields,
    taskIndex: BigInt(fields.taskIndex),
    outputLength: BigInt(fields.outputLength),
    steps: BigInt(fields.steps),
  });
  const nodes = said.path.map((node) => ({ hash: toBytes(node.hash), sum: BigInt(node.sum) }));
  const where = { root: toBytes(result.root), count, position: Number(game.position), firstTask: Number(firstTask) };
  const sum = verifyResult({ ...where, leaf, path: nodes });
  check(
    "leaf",
    sum === BigInt(result.totalSteps),
    "The leaf that the defender opened is in the tree that it revealed.",
    `Expected a leaf of the tree ${result.root} with ${result.totalSteps} steps in all, found one that is not in it.`,
  );
  if (said.output !== null) {
    const stored = toHex(outputRoot(decodeBase64(said.output)));
    const named = said.leaf.outputRoot.toLowerCase();
    check("output", stored === named, "The output that was stored is the leaf's.", expected(named, stored));
  }
  const [first = ""] = (await trace.statesAt([0], { signal })).map((state) => toHex(state));
  const begins = first === said.first.toLowerCase();
  check("first state", begins, "Both sides begin in the task's first state.", expected(first, said.first));
  const differs = differences(ended.outcome, leaf);
  const wrong = differs.length > 0 || toHex(ended.state) !== said.last.toLowerCase();
  const found =
    differs.length > 0 ? differs.join("; ").replaceAll("on the engine", "in the leaf") : "Result and leaf agree.";
  const text = wrong && differs.length === 0 ? "The result is the leaf's, but the last state is another one." : found;
  const lost = evidence.end?.ending === "step" && same(evidence.end.winner, shown.challenger);
  if (evidence.end !== null) {
    const problem = "Expected a result that is not the task's, since the challenger won; found the task's own.";
    check("result", wrong || !lost, `${text}.`.replace("..", "."), problem);
  }
  if (step === null) return end(wrong);

  const [before = "", after = ""] = (await trace.statesAt([step.number, step.number + 1], { signal })).map((state) =>
    toHex(state),
  );
  const reached = before === step.before.toLowerCase();
  check("state before", reached, `The state after ${step.number} steps is ${before}.`, expected(before, step.before));
  check("state after", after === step.truth.toLowerCase(), `The step gives ${after}.`, expected(after, step.truth));
  const roots = stepProofRoots(readStepProof(toBytes(step.tape as Hex)));
  const ofProgram = roots.programId === undefined || roots.programId === programId;
  check(
    "tape",
    toHex(roots.stateRoot) === step.before.toLowerCase() && ofProgram,
    "The step proof shows the state before the step.",
    expected(step.before, toHex(roots.stateRoot)),
  );
  const refutes = step.said.toLowerCase() !== after;
  check(
    "step",
    refutes === lost || evidence.end === null,
    refutes ? "The defender says another state." : "The defender's state is right.",
    lost
      ? "Expected another state than the step gives, since the challenger won; found the same."
      : "Expected the state that the step gives, since the defender won; found another.",
  );
  const traced = await trace.at(step.number, (machine) => traceStep(machine, origins), { signal });
  if (traced === undefined) return end(wrong);
  const { text: instruction, effect } = traced;
  const place = placeOf(traced);
  const told = place === step.place && instruction === step.text && effect === step.effect;
  const wanted = expected(`${place}, ${instruction}: ${effect}`, `${step.place}, ${step.text}: ${step.effect}`);
  check("instruction", told, `Step ${step.number} is ${place}.`, wanted);
  return end(wrong, `${instruction}: ${effect}`);
}

const expected = (right: unknown, found: unknown): string => `Expected ${right}, found ${found}.`;

const same = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase();

/** Throws `EVIDENCE_INVALID` with the first check that does not hold. */
export function requireEvidence({ checks }: EvidenceVerdict): void {
  const failed = checks.find(({ holds }) => !holds);
  if (failed === undefined) return;
  throw failure("EVIDENCE_INVALID", `The bundle proves nothing; ${failed.name}: ${failed.text}`, {
    details: { checks },
  });
}

/**
 * Steps around the one that decided, as `conun vm trace` shows them: the last one is that step.
 *
 * @param count How many at most.
 * @throws `EVIDENCE_INVALID` for a bundle in which no step decided.
 */
export async function traceEvidence(
  { spec: encoded, program, input, step }: Evidence,
  count: number,
  signal?: AbortSignal,
): Promise<TracedStep[]> {
  if (step === null) throw failure("EVIDENCE_INVALID", "No step decided this dispute.");
  const { pinWithOrigins, traceOf, traceStep } = await import("../machine.ts");
  const { image, origins } = pinWithOrigins(decodeBase64(program));
  const { limits } = decodeJobSpec(encoded);
  const trace = traceOf(image, decodeBase64(input.region), limits, { memoryBytes: TRACE_BYTES });
  const from = Math.max(0, step.number + 1 - count);
  return trace.at(
    from,
    (machine) => {
      const traced: TracedStep[] = [];
      while (machine.steps <= step.number) {
        const one = traceStep(machine, origins);
        if (one === undefined) break;
        traced.push(one);
      }
      return traced;
    },
    { signal },
  );
}
