import type { UsageReport, UserUsage } from "@conun/sdk/internal";
import { pricePerHour, referencePriceOf } from "@conun/sdk/protocol";
import { useSignal } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";
import { bytes } from "../../core/format.ts";
import { hoursText, monthsUpTo, usageRows } from "../../core/status.ts";
import { network } from "../../data/network.ts";
import { now } from "../../data/now.ts";
import type { Query } from "../../data/query.ts";
import { useUsage } from "../../data/status.ts";
import { Answer } from "../../parts/answer.tsx";
import { Section } from "../../parts/page.tsx";
import { language } from "../../text/language.ts";
import { statusWords as t } from "../../text/status.ts";
import { Gauge } from "./gauge.tsx";

const MONTHS = 13;

const hours = (value: number): string => hoursText(value, language.value);
const size = (value: number): string => (value === 0 ? "0" : bytes(value, language.value));

function threadHours({ time }: UserUsage): string {
  if (time === undefined) return "–";
  return `${time.estimatedThreadHours > 0 ? "~ " : ""}${hours(time.threadHours)}${time.uncountedBatches > 0 ? " +" : ""}`;
}

function quota({ computeUsed, computeQuota }: UserUsage): ComponentChildren {
  if (computeQuota === null) return t.noLimit;
  const perHour = Number(pricePerHour(referencePriceOf(network())));
  return <Gauge used={Number(computeUsed) / perHour} total={Number(computeQuota) / perHour} text={hours} />;
}

interface TableProps {
  readonly users: readonly UserUsage[];
  /** Quotas belong to the current period only. */
  readonly hasQuotas: boolean;
}

function Table({ users, hasQuotas }: TableProps): JSX.Element {
  const columns = new Map<string, (user: UserUsage) => ComponentChildren>();
  columns.set(t.threadHours, threadHours);
  if (users.some(({ time }) => time?.gpuHours)) columns.set(t.gpuHours, ({ time }) => hours(time?.gpuHours ?? 0));
  if (hasQuotas) columns.set(t.computeQuota, quota);
  columns.set(t.uploads, ({ uploadedBytes: used, storageQuota: total }) =>
    hasQuotas && total !== null ? <Gauge used={used} total={total} text={size} /> : size(used),
  );
  if (hasQuotas) columns.set(t.renews, ({ state, until }) => (state === "active" ? until.slice(0, 10) : null));
  return (
    <>
      <table class="table" aria-label={t.usage}>
        <thead>
          <tr>
            {[t.user, ...columns.keys()].map((name) => (
              <th key={name}>{name}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {users.map((user) => (
            <tr key={user.name}>
              <td class="row-name">
                {user.name}
                {user.state === "active" ? null : <small>{t[user.state]}</small>}
              </td>
              {[...columns].map(([name, cell]) => (
                <td key={name} data-name={name}>
                  {cell(user)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <p class="note usage-notes">
        {users.some(({ time }) => time?.estimatedThreadHours) ? <small>{t.estimated}</small> : null}
        {users.some(({ time }) => time?.uncountedBatches) ? <small>{t.uncounted}</small> : null}
        {users.some(({ time }) => time === undefined) ? <small>{t.counting}</small> : null}
        <small>{t.usageNote}</small>
      </p>
    </>
  );
}

function Month({ month }: { readonly month: string }): JSX.Element {
  return <Answer of={useUsage(month)}>{({ users }) => <Table users={usageRows(users)} hasQuotas={false} />}</Answer>;
}

/** @param current The report of the current quota period. */
export function Usage({ current }: { readonly current: Query<UsageReport> }): JSX.Element {
  const month = useSignal("");
  return (
    <Section title={t.usage}>
      <select
        class="usage-period"
        aria-label={t.period}
        value={month.value}
        onChange={(event) => {
          month.value = event.currentTarget.value;
        }}
      >
        <option value="">{t.currentPeriod}</option>
        {monthsUpTo(now.value, MONTHS).map((one) => (
          <option key={one}>{one}</option>
        ))}
      </select>
      {month.value === "" ? (
        <Answer of={current}>{({ users }) => <Table users={usageRows(users)} hasQuotas />}</Answer>
      ) : (
        <Month month={month.value} />
      )}
    </Section>
  );
}
