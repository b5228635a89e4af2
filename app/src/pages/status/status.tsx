import type { NetworkStatus } from "@conun/sdk/internal/status";
import type { JSX } from "preact";
import { wholeNumber } from "../../core/format.ts";
import { totalsOf } from "../../core/status.ts";
import { network } from "../../data/network.ts";
import { useStatus } from "../../data/status.ts";
import { Answer } from "../../parts/answer.tsx";
import { Facts, Page, Section } from "../../parts/page.tsx";
import { language } from "../../text/language.ts";
import { statusWords as t } from "../../text/status.ts";
import { Machines } from "./machines.tsx";
import { Finished, Queue } from "./queue.tsx";
import { Usage } from "./usage.tsx";
import "./status.css";

const number = (n: number): string => wholeNumber(n, language.value);

function Overview({ status }: { readonly status: NetworkStatus }): JSX.Element {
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
        <Machines machines={machines} />
      </Section>
      <Section title={t.queue}>
        <Queue queue={queue} omittedJobs={omittedJobs} />
      </Section>
      <Finished queue={queue} />
      <Usage />
    </>
  );
}

/** The first page of a closed network: what `conun status`, `job logs` and `network usage` print. */
export default function Status(): JSX.Element {
  return (
    <Page title={network().name}>
      <div class="lab-status">
        <Answer of={useStatus()} lines={10}>
          {(status) => <Overview status={status} />}
        </Answer>
      </div>
    </Page>
  );
}
