import { LOAD_HISTORY_SECONDS, type LoadHistory } from "@conun/sdk/internal/pools";
import type { Amount, Machine, NetworkStatus } from "@conun/sdk/internal/status";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import { gibText } from "../../core/status.ts";
import type { Administration } from "../../data/administration.ts";
import { useLoads } from "../../data/loads.ts";
import { now } from "../../data/now.ts";
import { When } from "../../parts/time.tsx";
import { administrationWords } from "../../text/administration.ts";
import { stateWords, statusWords as t } from "../../text/status.ts";
import { Drain } from "./drain.tsx";
import { Gauge } from "./gauge.tsx";
import { LoadChart } from "./load-chart.tsx";

/** The periods that the charts can show, in seconds. */
const PERIODS = [600, LOAD_HISTORY_SECONDS] as const;

function amountOf(amount: Amount | undefined, text: (value: number) => string = String): JSX.Element | string | null {
  if (amount === undefined || amount.total === 0) return null;
  return amount.used === undefined ? text(amount.total) : <Gauge used={amount.used} total={amount.total} text={text} />;
}

interface RowProps {
  readonly machine: Machine;
  readonly hasGpus: boolean;
  /** Undefined until the server has answered. */
  readonly load: { readonly history: LoadHistory | undefined; readonly seconds: number } | undefined;
  readonly administration: Administration | undefined;
}

function Row({ machine, hasGpus, load, administration }: RowProps): JSX.Element {
  const { name, state, detail, secondsSinceHeartbeat, threads, memory, gpus, mounts, running } = machine;
  const listed = administration?.machines.find(({ operator }) => operator === machine.operator.toLowerCase());
  return (
    <tr>
      <td class="row-name">{name}</td>
      <td data-name={t.state}>
        <div>
          <span class="machine-state" data-state={state}>
            {stateWords[state]}
          </span>
          {state === "off" && secondsSinceHeartbeat !== undefined ? (
            <small>
              {t.lastSeen} <When time={now.value - secondsSinceHeartbeat} />
            </small>
          ) : null}
          {detail === undefined ? null : <small lang="en">{detail}</small>}
          {mounts === undefined ? null : <small>{mounts.map((mount) => `/mnt/${mount}`).join(", ")}</small>}
        </div>
      </td>
      <td data-name={t.cpuUse}>{load && <LoadChart kind="cpu" {...load} />}</td>
      <td data-name={t.memoryUse}>{load && <LoadChart kind="memory" {...load} />}</td>
      <td data-name={t.threads}>{amountOf(threads)}</td>
      <td data-name={t.memory}>{amountOf(memory, gibText)}</td>
      {hasGpus ? (
        <td data-name={t.gpus}>
          {gpus?.total ? (
            <div>
              {amountOf(gpus)}
              <small>{[...new Set(gpus.models)].join(", ")}</small>
            </div>
          ) : null}
        </td>
      ) : null}
      <td data-name={t.runs}>
        {running.length === 0 ? null : (
          <div class="held-tasks">
            {running.map(({ jobId, user, tasks }) => (
              <a key={jobId} href={href(`/job/${jobId}`)}>
                {t.held(user, tasks)}
              </a>
            ))}
          </div>
        )}
      </td>
      {administration && (
        <td class="row-actions">{listed && <Drain machine={listed} decide={administration.decide} />}</td>
      )}
    </tr>
  );
}

interface MachinesProps extends Pick<NetworkStatus, "machines"> {
  readonly administration: Administration | undefined;
}

export function Machines({ machines, administration }: MachinesProps): JSX.Element {
  const seconds = useSignal<number>(PERIODS[0]);
  const operators = machines.map(({ operator }) => operator);
  const { data, error } = useLoads(operators, seconds.value).known.value;
  if (machines.length === 0) {
    return (
      <p class="note">
        {t.noMachines} <code>conun-worker join --containers --service</code>
      </p>
    );
  }
  // After a failure, the last answer would pass for the current use.
  const loads = error === undefined ? data : new Map<string, LoadHistory>();
  const hasGpus = machines.some(({ gpus }) => gpus?.total);
  const columns = [
    t.machine,
    t.state,
    t.cpuUse,
    t.memoryUse,
    t.threads,
    t.memory,
    ...(hasGpus ? [t.gpus] : []),
    t.runs,
  ];
  return (
    <>
      <select
        class="usage-period"
        aria-label={t.chartPeriod}
        value={seconds.value}
        onChange={(event) => {
          seconds.value = Number(event.currentTarget.value);
        }}
      >
        {PERIODS.map((period) => (
          <option key={period} value={period}>
            {t.lastMinutes(period / 60)}
          </option>
        ))}
      </select>
      <table class="table lab-machines" aria-label={t.machines}>
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column}>{column}</th>
            ))}
            {administration && <th class="figure">{administrationWords.actions}</th>}
          </tr>
        </thead>
        <tbody>
          {machines.map((machine) => (
            <Row
              key={machine.operator}
              machine={machine}
              hasGpus={hasGpus}
              load={loads && { history: loads.get(machine.operator), seconds: seconds.value }}
              administration={administration}
            />
          ))}
        </tbody>
      </table>
      <p class="note usage-notes">
        <small>{t.loadNote}</small>
      </p>
    </>
  );
}
