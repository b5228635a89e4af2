import type { Address } from "@conun/sdk";
import type { JSX } from "preact";
import { FOR_FEES, paysInCon } from "../../core/gas.ts";
import type { Holdings } from "../../core/holdings.ts";
import { network } from "../../data/network.ts";
import { Coin } from "../../parts/coin.tsx";
import { meWords as t } from "../../text/me.ts";
import { Act } from "../../wallet/act.tsx";
import { GetCon } from "./get-con.tsx";

async function takeBack(coins: bigint): Promise<void> {
  const [{ approve }, { toCon }] = await Promise.all([import("../../wallet/approve.tsx"), import("@conun/sdk")]);
  const lines = [[t.amount, <Coin wei={coins} />]] as const;
  await approve({ title: t.feesBackTitle, lines, act: t.feesBack }, ({ client }) => toCon(client));
}

/** What the reader has for the network's fees. */
export function Fees(props: {
  readonly of: Holdings;
  readonly address: Address;
  readonly reload: () => void;
}): JSX.Element {
  const { of, address, reload } = props;
  const { coin = "ETH" } = network();
  const inCon = paysInCon(network());
  const lacks = of.coins + (inCon ? of.free : 0n) === 0n;
  return (
    <div class={lacks ? "notice stale" : "note"}>
      {t.fees}: <Coin wei={of.coins} />. {lacks ? t.noFees(coin) : inCon ? t.feesInCon : t.feesNote}{" "}
      {inCon && of.coins > FOR_FEES ? (
        <Act kind="plain" label={t.feesBack} run={() => takeBack(of.coins)} done={reload} />
      ) : null}{" "}
      <GetCon address={address} done={reload} />
    </div>
  );
}
