import type { JSX } from "preact";
import { place } from "../../browser/place.ts";
import { readHoldings } from "../../data/holdings.ts";
import { useQuery } from "../../data/query.ts";
import { Unlocking } from "../../features/economy/unlocking.tsx";
import { Account } from "../../parts/account.tsx";
import { again } from "../../parts/again.ts";
import { Answer } from "../../parts/answer.tsx";
import { Copy } from "../../parts/copy.tsx";
import { Page } from "../../parts/page.tsx";
import { meWords as t } from "../../text/me.ts";
import { Act } from "../../wallet/act.tsx";
import { connection } from "../../wallet/connection.ts";
import { Deposit } from "./deposit.tsx";
import { Due } from "./due.tsx";
import { Fees } from "./fees.tsx";
import { FromBackup } from "./from-backup.tsx";
import { Jobs } from "./jobs.tsx";
import { Pocket } from "./pocket.tsx";
import { Say } from "./say.tsx";
import { Start } from "./start.tsx";
import { Where } from "./where.tsx";
import "./me.css";

const EVERY_MS = 20_000;
const wallet = () => import("../../wallet/connected.ts");

/** What the reader holds, what is due to them, and all that they can do with it. */
export default function Me(): JSX.Element {
  const used = connection.value;
  const address = used?.address;
  // The page of a machine leads here.
  const hasBackup = place.value.query.has("backup");
  const holdings = useQuery(
    address === undefined ? undefined : `holdings ${address}`,
    (signal) => readHoldings(address ?? "0x", signal),
    { every: EVERY_MS },
  );
  if (used === undefined || address === undefined) {
    return (
      <Page title={t.title} lead={t.lead}>
        {hasBackup ? null : <Start />}
        <FromBackup />
      </Page>
    );
  }
  const reload = (): void => again(holdings.reload);
  const actions = (
    <>
      <Act label={t.send} run={async () => (await import("./send.tsx")).send()} done={reload} />
      <Act
        kind="button quiet"
        label={t.receive}
        run={async () => (await import("./receive.tsx")).receive(address)}
        done={reload}
      />
    </>
  );
  return (
    <Page title={t.title} actions={actions}>
      {hasBackup ? <FromBackup /> : null}
      <p class="who">
        <Account address={address} /> <Copy text={address} /> <span class="note">{used.name}</span>
        <Act kind="plain" label={t.change} run={async () => (await wallet()).change()} />
        <Act kind="plain" label={t.leave} run={async () => (await wallet()).leave()} />
      </p>
      <Answer of={holdings} lines={8}>
        {(of) => (
          <>
            <Where of={of} />
            <Fees of={of} address={address} reload={reload} />
            <Due of={of} reload={reload} />
            <Unlocking key={address} address={address} />
            <Jobs of={of.jobs} />
            <Deposit of={of.deposit} reload={reload} />
            <Say key={`${of.free} ${of.deposit.whole}`} address={address} reload={reload} />
            {used.kind === "pocket" && used.trial !== true ? <Pocket of={used} free={of.free} /> : null}
          </>
        )}
      </Answer>
    </Page>
  );
}
