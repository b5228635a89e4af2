import type { JSX } from "preact";
import type { MachineReport } from "../../../../worker-node/src/page/machine-report.ts";
import { Empty, Loading } from "../../parts/answer.tsx";
import { Page, Section } from "../../parts/page.tsx";
import { machineWords as t } from "../../text/machine.ts";
import { Earnings } from "./earnings.tsx";
import { Fleet } from "./fleet.tsx";
import { Reason } from "./reason.tsx";
import { useReport } from "./use-report.ts";
import "./machine.css";

function Machine({ of: { name, state, cores, reasons, earned } }: { readonly of: MachineReport }): JSX.Element {
  const busy = cores === undefined || state === "off" ? "" : ` · ${t.cores(cores.running, cores.limit)}`;
  return (
    <section class="machine">
      <h2>
        <bdi>{name}</bdi>
        <span class="state" data-state={state}>
          {t[state]}
          {busy}
        </span>
      </h2>
      {earned === undefined ? null : <Earnings of={earned} />}
      {reasons.length === 0 ? null : (
        <Section title={t.why}>
          <ul class="reasons">
            {reasons.map((reason) => (
              <li key={`${reason.code} ${reason.what}`}>
                <Reason of={reason} />
              </li>
            ))}
          </ul>
        </Section>
      )}
    </section>
  );
}

function Report(): JSX.Element {
  const report = useReport();
  if (report === "loading") return <Loading lines={6} />;
  if (report === "gone") return <Empty>{t.gone}</Empty>;
  return (
    <>
      {report.machines.map((machine) => (
        <Machine key={machine.name} of={machine} />
      ))}
      {report.seats.length === 0 ? null : <Fleet seats={report.seats} />}
    </>
  );
}

/** The machine that the reader sits at: what it does, what it earned, and why not more. */
export function MachinePage(): JSX.Element {
  return (
    <Page title={t.title}>
      <Report />
    </Page>
  );
}
