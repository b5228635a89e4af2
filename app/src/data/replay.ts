import { parseInputRegion } from "@conun/vm";
import { splitOutput } from "@conun/vm/internal/pack";
import { decidingStep, type Replay, type Shown, shown } from "../core/dispute-evidence.ts";
import { contentOf } from "../core/outputs.ts";
import { reader } from "./conun.ts";

const bytesOf = (base64: string): Uint8Array => Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0));

/** Computes the task that a dispute is about again, here: only so anybody can say what is right. */
export async function replay(id: string, signal: AbortSignal): Promise<Replay> {
  const conun = await reader();
  const evidence = await conun.collectEvidence(id as `0x${string}`, { signal });
  const given = (base64: string): Shown => {
    const output = bytesOf(base64);
    const { stdout, files } = splitOutput(output);
    const first = stdout.length > 0 ? stdout : ([...files.values()][0] ?? output);
    const content = contentOf(first);
    const { type, bytes } = content.kind === "picture" ? content : { type: "", bytes: first };
    return type === "" ? shown(bytes) : { ...shown(bytes), picture: { type, bytes } };
  };
  const { stdin, args } = parseInputRegion(bytesOf(evidence.input.region));
  const asked = stdin.length === 0 ? new TextEncoder().encode(args.slice(1).join(" ")) : stdin;
  const said = evidence.said?.output ?? undefined;
  // A program that ends well may print nothing as well: only then it is worth to look again.
  const { truth } =
    evidence.output === "" ? await conun.explainDispute(evidence.gameId, { signal }) : { truth: undefined };
  return {
    asked: shown(asked),
    said: said === undefined ? undefined : given(said),
    truth: given(evidence.output),
    isStopped: truth?.kind === 1,
    step: decidingStep(evidence),
    evidence,
  };
}
