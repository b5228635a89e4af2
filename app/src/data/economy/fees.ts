import type { FeeSplit } from "@conun/sdk/economy";
import type { Split } from "../../core/economy/fees.ts";
import { reader } from "../conun.ts";
import { either, graph } from "../graph.ts";
import { chainLog } from "../log.ts";

/** So many splits are added up; there are some in a day at most. */
const MOST = 1_000;

export interface Fees extends FeeSplit {
  /** Millionths of what workers earn: on top for whoever posts, off for whoever computes. */
  readonly requesterFee: number;
  readonly providerFee: number;
  readonly splits: readonly Split[];
}

/** Where fees come from and go, and what went where so far. */
export async function readFees(signal: AbortSignal): Promise<Fees> {
  const [{ client }, { getTerms }, { getFeeSplit }] = await Promise.all([
    reader(),
    import("@conun/sdk"),
    import("@conun/sdk/economy"),
  ]);
  const [split, { requesterFee, providerFee }, splits] = await Promise.all([
    getFeeSplit(client, { signal }),
    getTerms(client, { signal }),
    either(
      () => fromGraph(signal),
      () => fromChain(signal),
    ),
  ]);
  return { ...split, requesterFee, providerFee, splits };
}

async function fromGraph(signal: AbortSignal): Promise<readonly Split[]> {
  type Row = Readonly<Record<keyof Split, string>>;
  const { feeSplits } = await graph<{ readonly feeSplits: readonly Row[] }>(
    "($first: Int!) { feeSplits(first: $first, orderBy: time, orderDirection: desc) { rewards research treasury time } }",
    { first: MOST },
    signal,
  );
  return feeSplits.map(({ rewards, research, treasury, time }) => ({
    rewards: BigInt(rewards),
    research: BigInt(research),
    treasury: BigInt(treasury),
    time: Number(time),
  }));
}

async function fromChain(signal: AbortSignal): Promise<readonly Split[]> {
  const events = await chainLog(signal);
  return events.flatMap((event) => (event.name === "FeesSplit" ? [event] : []));
}
