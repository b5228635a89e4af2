import type { Conun } from "@conun/sdk";
import { useSignal } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";
import { useEffect } from "preact/hooks";
import { FOR_FEES, paysInCon } from "../core/gas.ts";
import { Account } from "../parts/account.tsx";
import { Coin } from "../parts/coin.tsx";
import { walletWords as t } from "../text/wallet.ts";

export type Line = readonly [name: string, value: ComponentChildren];

/** Units of gas, or how the network is asked for them. */
export type Gas = bigint | ((conun: Conun) => Promise<bigint>);

/** What the network will take for it, roughly, in its own coin. */
function Fee({ conun, gas }: { readonly conun: Conun; readonly gas: Gas }): JSX.Element {
  const fee = useSignal<bigint | undefined>(undefined);
  const isShort = useSignal(false);
  useEffect(() => {
    const { client, address = "0x" } = conun;
    const coins = paysInCon(client) ? client.provider.getBalance(address) : FOR_FEES;
    Promise.all([client.provider.getFeeData(), typeof gas === "bigint" ? gas : gas(conun), coins]).then(
      ([{ gasPrice }, units, held]) => {
        isShort.value = held < FOR_FEES;
        fee.value = (gasPrice ?? 0n) * units;
      },
      () => undefined,
    );
  }, []);
  return fee.value === undefined ? (
    <>…</>
  ) : (
    <>
      {t.about} <Coin wei={fee.value} />
      {isShort.value ? <p class="note">{t.setAside}</p> : null}
    </>
  );
}

/** What is agreed to, line by line; whose money it is, and what the network takes. */
export function Terms({
  lines,
  conun,
  gas,
}: {
  readonly lines: readonly Line[];
  readonly conun: Conun;
  readonly gas: Gas;
}): JSX.Element {
  const all: readonly Line[] = [
    ...lines,
    [t.from, <Account address={conun.address ?? ""} />],
    [t.fee, <Fee conun={conun} gas={gas} />],
  ];
  return (
    <dl class="terms">
      {all.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}
