import { roughCon } from "@conun/cli-kit/internal";
import { getFeeSplit, splitFees } from "@conun/sdk/economy";
import type { FeeShares } from "@conun/sdk/internal/economy";
import { connect } from "../../connect.ts";
import type { Context } from "../../globals.ts";
import { conText, pairs, type Row } from "../../output/output.ts";
import { act } from "./act.ts";

const GOES: Readonly<Record<keyof FeeShares, string>> = {
  rewards: "to workers and stakers",
  research: "to research",
  treasury: "to the treasury, which announces its payments",
};
const KEYS = Object.keys(GOES) as (keyof FeeShares)[];

/** `conun fees show`: where protocol fees go. */
export async function feesShow(context: Context): Promise<void> {
  await using conun = await connect(context, { signer: "optional" });
  const { shares, waiting } = await getFeeSplit(conun.client, { signal: context.signal });
  const rows = KEYS.map((key): Row => [`${shares[key] / 10_000} %`, GOES[key]]);
  context.out.result(
    { ok: true, shares, waiting },
    pairs([...rows, ["waiting", `${roughCon(waiting)} to be distributed`]]),
  );
}

/** `conun fees split`: fetches the market's fees and shares them. */
export function feesSplit(context: Context): Promise<void> {
  const would = async (client: Parameters<typeof getFeeSplit>[0]) =>
    `${conText((await getFeeSplit(client)).waiting)} would be distributed`;
  return act(context, { would }, async ({ client }) => {
    const split = await splitFees(client, { signal: context.signal });
    return { value: split, text: pairs(KEYS.map((key): Row => [conText(split[key]), GOES[key]])) };
  });
}
