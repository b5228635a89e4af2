import type { Sale } from "@conun/sdk/economy";
import type { JSX } from "preact";
import { readLeft } from "../../data/economy/sale.ts";
import { useQuery } from "../../data/query.ts";
import { Con } from "../../parts/amount.tsx";
import { Section } from "../../parts/page.tsx";
import { sale as t } from "../../text/economy/sale.ts";
import { Act } from "../../wallet/act.tsx";
import { approve } from "../../wallet/approve.tsx";
import { Sum } from "./sum.tsx";

interface LeftoverProps {
  readonly of: Sale;
  readonly reload: () => void;
}

/** What a sale that is over still holds and anybody can send on: what was raised, and what nobody bought. */
export function Leftover({ of: sale, reload }: LeftoverProps): JSX.Element | null {
  const failed = sale.status === "failed";
  // After a failed sale the money belongs to its buyers.
  const left = useQuery(failed ? undefined : "left of the sale", (signal) => readLeft(sale, signal));
  const raised = left.known.value.data ?? [];
  if (sale.unsold === 0n && raised.length === 0) return null;
  const to = failed ? t.toTreasury : t.toResearch;
  const releaseUnsold = () =>
    approve(
      {
        title: t.sendUnsold,
        lines: [[to, <Con key="unsold" wei={sale.unsold} bare />]],
        note: t.leftNote,
        act: t.send,
      },
      async ({ client }) => (await import("@conun/sdk/economy")).releaseUnsold(client),
    );
  const collect = ({ asset, amount }: (typeof raised)[number]) =>
    approve(
      {
        title: t.sendRaised,
        lines: [[t.toTreasury, <Sum key="raised" amount={amount} of={asset} />]],
        note: t.leftNote,
        act: t.send,
      },
      async ({ client }) => (await import("@conun/sdk/economy")).collectProceeds(client, { asset: asset.address }),
    );
  return (
    <Section title={t.left} note={t.leftNote}>
      {sale.unsold === 0n ? null : (
        <p>
          <Con wei={sale.unsold} bare /> {t.unsold} <Act kind="plain" label={to} run={releaseUnsold} done={reload} />
        </p>
      )}
      {raised.map((one) => (
        <p key={one.asset.address}>
          <Sum amount={one.amount} of={one.asset} /> {t.raisedLeft}{" "}
          <Act kind="plain" label={t.toTreasury} run={() => collect(one)} done={left.reload} />
        </p>
      ))}
    </Section>
  );
}
