import { setTimeout as sleep } from "node:timers/promises";
import { type DisputeExplanation, explainDispute, hash } from "@conun/sdk";
import type { LeafFields } from "@conun/sdk/internal";
import { StorageError } from "@conun/sdk/storage";
import { trapName } from "@conun/vm/internal";
import { connect } from "../../connect.ts";
import type { Context } from "../../globals.ts";
import { pairs, type Row, timeline, timeText } from "../../output/output.ts";

const MIN_PAUSE_MS = 500;

/** `conun dispute show GAME`: where a game stands; nothing is computed again. */
export async function showDisputeCommand(
  context: Context,
  id: string,
  { follow = false }: { readonly follow?: boolean },
): Promise<void> {
  await using conun = await connect(context, { signer: "optional" });
  const { signal, out } = context;
  const query = { id: hash(id, "dispute id"), signal };
  let explanation = await explainDispute(conun.client, query);
  for (let told = 0; follow; explanation = await explainDispute(conun.client, query)) {
    for (const { time, text } of explanation.entries.slice(told)) out.note(`${timeText(time)} ${text}`);
    told = explanation.entries.length;
    if (explanation.record.over !== undefined) break;
    await sleep(Math.max(MIN_PAUSE_MS, conun.client.pollingMs), undefined, { signal });
  }
  out.result({ ok: true, ...fieldsOf(explanation) }, pairs(linesOf(explanation)));
}

/** `conun dispute explain GAME`: who said what, which instruction decided, and what it cost. */
export async function explainDisputeCommand(context: Context, id: string): Promise<void> {
  await using conun = await connect(context, { signer: "optional" });
  const { signal } = context;
  const game = { id: hash(id, "dispute id"), signal };
  // Who said what stands on the chain, whatever has become of program and input.
  const { explanation, missing } = await conun.explainDispute(game.id, { signal }).then(
    (found) => ({ explanation: found, missing: undefined }),
    async (error: unknown) => {
      if (!(error instanceof StorageError)) throw error;
      return { explanation: await explainDispute(conun.client, game), missing: error.message };
    },
  );
  const { entries } = explanation;
  context.out.result(
    { ok: true, ...fieldsOf(explanation), notComputed: missing ?? null },
    [pairs([...linesOf(explanation), ...decidingRows(explanation, missing)]), "", timeline(entries)].join("\n"),
  );
}

/** What decided; or why that cannot be said, where it cannot. */
function decidingRows({ decision }: DisputeExplanation, missing: string | undefined): Row[] {
  if (missing !== undefined) return [["not computed", `the true result, and the instruction that decided: ${missing}`]];
  if (decision === undefined) return [];
  return [
    ["decided at", `step ${decision.step}, ${decision.place}`],
    ["instruction", `${decision.text}: ${decision.effect}`],
    ["state before", decision.before],
    ["after, claimed", decision.said],
    ["after, correct", `${decision.truth}${decision.right ? ", the same" : ""}`],
  ];
}

function linesOf({ record, task, state, gasUsed, segment, said, truth }: DisputeExplanation): Row[] {
  const { id, game, opened } = record;
  return [
    ["dispute", id],
    ["job", game.jobId],
    ["position", `${game.position} of batch ${game.batch}, slot ${game.slot}, attempt ${game.turn}`],
    ["task", task === undefined ? "none: beyond the batch's tasks" : String(task)],
    ["challenger", game.challenger],
    ["defender", opened?.defender ?? "has not moved"],
    ["state", state],
    ["in question", segment && `${segment.steps} steps from ${segment.start}`],
    ["claimed", said && leafText(said)],
    ["correct", truth && leafText(truth)],
    ["gas so far", String(gasUsed)],
  ];
}

function fieldsOf(explanation: DisputeExplanation): Record<string, unknown> {
  const { record, task, clock, state, entries, gasUsed, segment, said, truth, decision } = explanation;
  const { id, resolver, game, opened, over } = record;
  const end = over && {
    winner: over.winner,
    ending: over.ending,
    amount: over.amount,
    transaction: over.log.transactionHash,
  };
  const { batch, position, ...rest } = game;
  return {
    gameId: id,
    resolver,
    ...{ ...rest, batch, position: Number(position) },
    task: task ?? null,
    defender: opened?.defender ?? null,
    clock,
    state,
    end: end ?? null,
    segment: segment === undefined ? null : { from: segment.start, steps: segment.steps },
    said: said === undefined ? null : leafJson(said),
    truth: truth === undefined ? null : leafJson(truth),
    decision: decision ?? null,
    gasUsed,
    transactions: entries,
  };
}

function leafJson({ kind, code, outputRoot, outputLength, steps }: LeafFields): Record<string, unknown> {
  return { kind: kind === 0 ? "halted" : "trapped", code, outputRoot, outputBytes: outputLength, steps };
}

function leafText({ kind, code, outputRoot, outputLength, steps }: LeafFields): string {
  const how = kind === 0 ? `exit code ${code}` : `trap ${code} (${trapName(code)})`;
  return `${how}, ${steps} steps, ${outputLength} bytes of output with root ${outputRoot}`;
}
