import { hash, parseEvidence, requireEvidence, traceEvidence, verifyEvidence } from "@conun/sdk";
import { connect } from "../../connect.ts";
import { readNamed, writeNamed } from "../../files.ts";
import type { Context } from "../../globals.ts";
import { pairs, type Row, table } from "../../output/output.ts";
import { STEP_COLUMNS } from "../vm/step-columns.ts";

/** `conun dispute evidence GAME`: a bundle that shows offline what a game was about. */
export async function evidenceCommand(context: Context, id: string, { out }: { readonly out?: string }): Promise<void> {
  await using conun = await connect(context, { signer: "optional" });
  const evidence = await conun.collectEvidence(hash(id, "dispute id"), { signal: context.signal });
  const text = `${JSON.stringify(evidence, undefined, 2)}\n`;
  if (out === undefined) {
    await context.out.raw(new TextEncoder().encode(text));
    return;
  }
  await writeNamed(out, text);
  context.out.result({ ok: true, gameId: evidence.gameId, file: out, bytes: text.length }, `written to ${out}`);
}

/** `conun dispute verify-evidence FILE`: without any connection. Fails with EVIDENCE_INVALID if it does not hold. */
export async function verifyEvidenceCommand(
  context: Context,
  file: string,
  { fast = false, trace }: { readonly fast?: boolean; readonly trace?: number },
): Promise<void> {
  const text = (await readNamed("bundle", file)).toString("utf8");
  const { signal } = context;
  const evidence = parseEvidence(text);
  const verdict = await verifyEvidence(evidence, { interpreter: fast ? "fast" : "reference", signal });
  const steps = trace === undefined || !verdict.holds ? [] : await traceEvidence(evidence, trace, signal);
  const { checks, holds, wrong, place, unchecked } = verdict;
  const { gameId, chainId, step } = evidence;
  const decidedAt = holds ? (step?.place ?? null) : null;
  context.out.result(
    { ok: holds, gameId, chainId, wrong: wrong ?? null, decidedAt, checks, unchecked, trace: steps },
    [
      table(checks, {
        "": (check) => (check.holds ? "ok" : "NO"),
        check: ({ name }) => name,
        found: ({ text }) => text,
      }),
      "",
      holds
        ? pairs([
            ["dispute", `${gameId} on chain ${chainId}`],
            ["result", wrong === undefined ? "was never opened" : wrong ? "is wrong" : "is right"],
            ["decided at", step === null ? "no step: the dispute ended earlier" : `step ${step.number}, ${step.place}`],
            ["instruction", place ?? "none"],
            ...unchecked.map((what): Row => ["not checked", `that ${what}`]),
          ])
        : "result  unknown: the bundle is invalid, so it proves nothing",
      ...(steps.length === 0 ? [] : ["", table(steps, STEP_COLUMNS)]),
    ].join("\n"),
  );
  requireEvidence(verdict);
}
