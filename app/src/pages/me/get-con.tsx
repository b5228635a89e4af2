import type { Address } from "@conun/sdk";
import type { JSX } from "preact";
import { network } from "../../data/network.ts";
import { meWords as t } from "../../text/me.ts";
import { Act } from "../../wallet/act.tsx";

/** Where CON is play money: more of it. */
export function GetCon({
  address,
  done,
}: {
  readonly address: Address;
  readonly done: () => void;
}): JSX.Element | null {
  const of = network();
  if (of.faucet === undefined) return null;
  if (of.faucet.startsWith("https://")) {
    return (
      <a href={of.faucet} target="_blank" rel="noreferrer">
        {t.getCon}
      </a>
    );
  }
  const more = async (): Promise<void> => (await import("../../wallet/faucet.ts")).fund(of, address);
  return <Act kind="plain" label={t.getCon} run={more} done={done} />;
}
