import type { Amount, Machine, NetworkStatus } from "@conun/sdk/internal/status";
import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import { now } from "../../data/now.ts";
import { When } from "../../parts/time.tsx";
import { stateWords, statusWords as t } from "../../text/status.ts";
import { Gauge } from "./gauge.tsx";

const gib = (bytes: number): string => String(Number((bytes / 2 ** 30).toFixed(1)));

function amountOf(amount: Amount | undefined, text: (value: number) => string = String): JSX.Element | string | null {
  if (amount === undefined || amount.total === 0) return null;
  return amount.used === undefined ? text(amount.total) : <Gauge used={amount.used} total={amount.total} text={text} />;
}

function Row({ machine, hasGpus }: { readonly machine: Machine; readonly hasGpus: boolean }): JSX.Element {
  const { name, state, detail, secondsSinceHeartbeat, threads, memory, gpus, mounts, running } = machine;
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
      <td data-name={t.threads}>{amountOf(threads)}</td>
      <td data-name={t.memory}>{amountOf(memory, gib)}</td>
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
    </tr>
  );
}

export function Machines({ machines }: Pick<NetworkStatus, "machines">): JSX.Element {
  if (machines.length === 0) {
    return (
      <p class="note">
        {t.noMachines} <code>conun-worker join --containers --service</code>
      </p>
    );
  }
  const hasGpus = machines.some(({ gpus }) => gpus?.total);
  const columns = [t.machine, t.state, t.threads, t.memory, ...(hasGpus ? [t.gpus] : []), t.runs];
  return (
    <table class="table" aria-label={t.machines}>
      <thead>
        <tr>
          {columns.map((column) => (
            <th key={column}>{column}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {machines.map((machine) => (
          <Row key={machine.operator} machine={machine} hasGpus={hasGpus} />
        ))}
      </tbody>
    </table>
  );
}
