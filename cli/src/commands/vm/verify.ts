import { type Client, getNextState, verifyStep } from "@conun/sdk";
import { readStepProof, stepProofRoots, toHex } from "@conun/vm";
import { toBytes } from "@conun/vm/internal";
import { cliError } from "../../errors.ts";
import { readInput, readNamed } from "../../files.ts";
import type { Context } from "../../globals.ts";
import { pairs } from "../../output/output.ts";
import { withVerifier } from "./chain.ts";
import { type ProvenStep, proofText, provenStep, type StepOptions, stepFields, stepLines } from "./step.ts";

export interface VerifyOptions extends StepOptions {
  /** File with the step proof; made here if left out. */
  readonly proof?: string;
}

/** `conun vm verify PROGRAM --step N`: lets the contract of a network carry out one step, and compares. */
export async function vmVerifyCommand(
  context: Context,
  path: string,
  { proof: file, ...options }: VerifyOptions,
): Promise<void> {
  const given = file === undefined ? undefined : await readProof(file);
  const stdin = await readInput(context.signal, options.input);
  const proven = await provenFor(given, (nameless) => provenStep(context, path, stdin, { ...options, nameless }));
  const bytes = given ?? proven.bytes;
  const answer = await withVerifier(context, (client) => judged(context, client, proven, bytes));
  const agrees = answer.next === toHex(proven.after);
  context.out.result(
    { ok: agrees, ...stepFields(proven), tape: bytes, tapeBytes: bytes.length, ...answer, agrees },
    pairs([
      ...stepLines(proven, given === undefined ? proofText(proven) : `${bytes.length} bytes of ${file}`),
      ["verified by", `${answer.machine} on chain ${answer.chainId}`],
      ["state on chain", `${answer.next}${agrees ? ", the same" : ", which DIFFERS"}`],
      ["gas", gasText(answer)],
    ]),
  );
  if (agrees) return;
  throw cliError(
    "STEP_DIFFERS",
    `The contract reaches ${answer.next} after step ${options.step}, but the interpreter reaches ${toHex(proven.after)}.`,
  );
}

/**
 * Reads a step proof: bytes, or hexadecimal text after `0x`. Whether it is a good one, the verifier says.
 *
 * @throws CliError USAGE if the file cannot be read.
 */
async function readProof(path: string): Promise<Uint8Array> {
  const hint = "Give a file written by `conun vm prove --out`, or one with 0x-prefixed hexadecimal text.";
  const bytes = await readNamed("step proof", path, hint);
  if (bytes.toString("latin1", 0, 2) !== "0x") return new Uint8Array(bytes);
  const text = bytes.toString("latin1").trim();
  if (/^0x[0-9a-f]+$/i.test(text) && text.length % 2 === 1) {
    const digits = text.length - 2;
    throw cliError("USAGE", `The step proof ${path} has an odd number of hexadecimal digits: ${digits}.`, { hint });
  }
  try {
    return toBytes(text as `0x${string}`);
  } catch (cause) {
    throw cliError("USAGE", `The step proof ${path} is not hexadecimal text.`, { cause, hint });
  }
}

/** The step that a proof is about: of the task as it is run now or, for an older one, without the program's name. */
async function provenFor(
  proof: Uint8Array | undefined,
  prove: (nameless: boolean) => Promise<ProvenStep>,
): Promise<ProvenStep> {
  const proven = await prove(false);
  if (proof === undefined || shows(proof, proven)) return proven;
  const older = await prove(true).catch(() => proven);
  return shows(proof, older) ? older : proven;
}

/** Whether a proof shows the state before a step; what is none shows nothing. */
function shows(proof: Uint8Array, { before }: ProvenStep): boolean {
  try {
    return toHex(stepProofRoots(readStepProof(proof)).stateRoot) === toHex(before);
  } catch {
    return false;
  }
}

interface Answer {
  readonly chainId: number;
  readonly machine: string | undefined;
  readonly next: string;
  /** What was sent, with the gas of the whole transaction. */
  readonly transaction: string | undefined;
  readonly gasUsed: bigint | undefined;
}

async function judged(context: Context, client: Client, step: ProvenStep, tape: Uint8Array): Promise<Answer> {
  const { signal } = context;
  const shown = { programId: step.task.programId, state: toHex(step.before), tape, signal };
  const where = { chainId: client.chainId, machine: client.deployment.machine };
  if (context.dryRun) {
    return { ...where, next: await getNextState(client, shown), transaction: undefined, gasUsed: undefined };
  }
  const { next, receipt } = await verifyStep(client, shown);
  return { ...where, next, transaction: receipt.hash, gasUsed: receipt.gasUsed };
}

function gasText({ gasUsed, transaction }: Answer): string {
  return transaction === undefined ? "nothing was sent" : `${gasUsed}, transaction ${transaction}`;
}
