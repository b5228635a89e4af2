import type { UsageReport } from "@conun/sdk/internal";
import type { NetworkStatus } from "@conun/sdk/internal/status";
import type { JSX } from "preact";
import { wholeNumber } from "../../core/format.ts";
import { totalsOf } from "../../core/status.ts";
import { type Administration, useAdministration } from "../../data/administration.ts";
import { network } from "../../data/network.ts";
import type { Query } from "../../data/query.ts";
import { useStatus, useUsage } from "../../data/status.ts";
import { Answer } from "../../parts/answer.tsx";
import { Facts, Page, Section } from "../../parts/page.tsx";
import { language } from "../../text/language.ts";
import { statusWords as t } from "../../text/status.ts";
import { Invitations, InviteButtons } from "./invitations.tsx";
import { Machines } from "./machines.tsx";
import { Finished, Queue } from "./queue.tsx";
import { Usage } from "./usage.tsx";
import "./status.css";

const number = (n: number): string => wholeNumber(n, language.value);

interface OverviewProps {
  readonly status: NetworkStatus;
  readonly usage: Query<UsageReport>;
  readonly administration: Administration | undefined;
}

function Overview({ status, usage, administration }: OverviewProps): JSX.Element {
  const { machines, queue, omittedJobs } = status;
  const totals = totalsOf(status);
  return (
    <>
      {machines.length + queue.length === 0 ? null : (
        <Facts
          of={[
            [t.machinesOn, t.of(number(totals.online), number(machines.length))],
            [t.threadsUsed, totals.threads === 0 ? "–" : t.of(number(totals.usedThreads), number(totals.threads))],
            [t.tasksRunning, number(totals.running)],
            [t.tasksWaiting, number(totals.waiting)],
          ]}
        />
      )}
      <Section title={t.machines}>
        <Machines machines={machines} administration={administration} />
      </Section>
      <Section title={t.queue}>
        <Queue queue={queue} omittedJobs={omittedJobs} />
      </Section>
      <Finished queue={queue} />
      <Usage current={usage} />
      {administration && <Invitations {...administration} />}
    </>
  );
}

/** The first page of a closed network: what `conun status`, `job logs` and `network usage` print. */
export default function Status(): JSX.Element {
  const status = useStatus();
  const usage = useUsage(undefined);
  const administration = useAdministration(usage, status);
  return (
    <Page title={network().name} actions={administration && <InviteButtons decide={administration.decide} />}>
      <div class="lab-status">
        <Answer of={status} lines={10}>
          {(known) => <Overview status={known} usage={usage} administration={administration} />}
        </Answer>
      </div>
    </Page>
  );
}
