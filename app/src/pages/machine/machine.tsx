import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import type { MachineReport, PageData } from "../../../../worker-node/src/page/machine-report.ts";
import type { OwnerView } from "../../../../worker-node/src/page/owner-view.ts";
import { Empty, Loading } from "../../parts/answer.tsx";
import { Facts, Page, Section } from "../../parts/page.tsx";
import { language } from "../../text/language.ts";
import { machineWords as t } from "../../text/machine.ts";
import { joinWords } from "../../text/machine-join.ts";
import { roughly } from "./bars.tsx";
import { Sheet, showsSheet } from "./cafe.tsx";
import { Earnings } from "./earnings.tsx";
import { Failed } from "./failed.tsx";
import { Fleet } from "./fleet.tsx";
import { pasted } from "./join.tsx";
import { Lab } from "./lab.tsx";
import { Mistake } from "./mistake.tsx";
import { doing, owner } from "./owner.ts";
import { Account, LeftFleet, PublicFleetNode } from "./public-node.tsx";
import { Reason } from "./reason.tsx";
import { Run } from "./run.tsx";
import { Seat } from "./seat.tsx";
import { Settings } from "./settings.tsx";
import { Setup } from "./setup.tsx";
import { useReport } from "./use-report.ts";
import "./machine.css";

/**
 * @param why The heading of its reasons.
 * @param jobs What it is working on, which only its owner sees.
 */
function Machine({
  of: { name, state, cores, tasks, reasons, waits, earned, account },
  why = t.why,
  jobs = [],
}: {
  readonly of: MachineReport;
  readonly why?: string;
  readonly jobs?: readonly string[];
}): JSX.Element {
  const showsCores = cores !== undefined && state !== "off" && state !== "paused";
  // Short tasks are handed out ahead, so more can count as running than there are cores.
  const busy = showsCores ? ` · ${t.cores(Math.min(cores.running, cores.limit), cores.limit)}` : "";
  return (
    <section class="machine">
      <h2>
        <bdi>{name}</bdi>
        <span class="state" data-state={state}>
          {t[state]}
          {busy}
        </span>
      </h2>
      {jobs.length === 0 ? null : (
        <p>
          {t.jobs} <bdi>{jobs.join(", ")}</bdi>
        </p>
      )}
      {tasks === undefined ? null : (
        <Facts
          of={[
            [t.tasksToday, tasks.today.toLocaleString(language.value)],
            [t.tasksInAll, tasks.total.toLocaleString(language.value)],
          ]}
        />
      )}
      {earned === undefined ? null : <Earnings of={earned} />}
      {account === undefined ? null : <Account of={account} />}
      {reasons.length === 0 && waits === undefined ? null : (
        <Section title={why}>
          <ul class="reasons">
            {waits === undefined ? null : (
              <li>
                {t.waits(
                  `${roughly(waits.needsPerHour)} ${waits.currency}`,
                  `${roughly(waits.paysPerHour)} ${waits.currency}`,
                )}
              </li>
            )}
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

/** Reasons whose advice is for a terminal: here the owner has a button for them, or the table of seats. */
const USED = ["hours", "never", "in-use", "unknown", "full-screen", "battery", "other-load", "no-seat"];
/** Reasons that a step of the owner's tells. */
const HANDLED = ["no-key", "no-owner", "off", "paused", "seat", "config"];
const forOwner = (machine: MachineReport): MachineReport => ({
  ...machine,
  account: undefined,
  reasons: machine.reasons
    .filter(({ code }) => !HANDLED.includes(code))
    .map((reason) => (USED.includes(reason.code) ? { ...reason, todo: "" } : reason)),
});

function Report({ machines, seats, jobs = [] }: PageData & { readonly jobs?: readonly string[] }): JSX.Element {
  return (
    <>
      {machines.map((machine) => (
        <Machine key={machine.name} of={machine} jobs={jobs} />
      ))}
      {seats.length === 0 ? null : <Fleet seats={seats} />}
    </>
  );
}

/** Pay and prices are not the business of a lab machine's owner. */
const forLab = (machine: MachineReport): MachineReport => ({
  ...forOwner(machine),
  earned: undefined,
  waits: undefined,
});

function Owned({
  view: { step, failure, leftFleets },
  report,
}: {
  readonly view: OwnerView;
  readonly report: PageData;
}): JSX.Element {
  const [machine] = report.machines;
  const jobs = step.name === "run" ? step.jobs : [];
  const shown = <Report machines={report.machines.map(forOwner)} seats={report.seats} jobs={jobs} />;
  // A node's own step tells its reasons.
  const activity = machine && <Machine of={{ ...forOwner(machine), reasons: [] }} />;
  const settings = "settings" in step && step.settings !== undefined ? <Settings of={step.settings} /> : null;
  const lab = step.name === "run" ? step.lab : undefined;
  const publicNode = step.name === "seat" ? step.publicNode : undefined;
  const hasJoined = lab !== undefined || publicNode !== undefined;
  useEffect(() => {
    if (hasJoined) pasted.value = "";
  }, [hasJoined]);
  return (
    <>
      {failure === undefined ? null : <Failed of={failure} />}
      {step.name === "run" && step.cafe?.line !== undefined && showsSheet.value ? (
        <Sheet cafe={step.cafe} line={step.cafe.line} />
      ) : step.name === "run" && lab !== undefined ? (
        <>
          <Lab step={step} host={lab.host} />
          {machine && <Machine of={forLab(machine)} why={joinWords.labWhy} jobs={jobs} />}
          {settings}
        </>
      ) : step.name === "run" ? (
        <Run step={step} machine={machine} settings={settings}>
          {shown}
        </Run>
      ) : step.name === "seat" && publicNode !== undefined ? (
        <PublicFleetNode step={step} node={publicNode}>
          {activity}
          {settings}
        </PublicFleetNode>
      ) : step.name === "seat" ? (
        <>
          <Seat step={step} />
          {activity}
        </>
      ) : step.name === "mistake" ? (
        <>
          <Mistake step={step} />
          {activity}
          {settings}
        </>
      ) : (
        <>
          <Setup step={step} />
          {machine?.state === "off" && !machine.earned?.paid ? null : shown}
        </>
      )}
      {step.name === "mistake" ? null : leftFleets.map((node) => <LeftFleet key={node.url} of={node} />)}
    </>
  );
}

function Content(): JSX.Element {
  const view = owner.value;
  const report = useReport(doing.value);
  if (report === "gone" || view === "gone") return <Empty>{t.gone}</Empty>;
  if (report === "loading" || view === "loading") return <Loading lines={6} />;
  if (view !== "reader") return <Owned view={view} report={report} />;
  return (
    <>
      <p class="note">{t.readOnly}</p>
      <Report {...report} />
    </>
  );
}

/** The machine that the reader sits at: what it does, what it earned, and why not more. Its owner also sets it up here. */
export function MachinePage(): JSX.Element {
  return (
    <Page title={t.title}>
      <Content />
    </Page>
  );
}
