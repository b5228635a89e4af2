import type { Worker } from "@conun/sdk/history";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { go, place } from "../../browser/place.ts";
import { wholeNumber } from "../../core/format.ts";
import { ordered, WORKER_ORDERS, type WorkerOrder } from "../../core/workers.ts";
import { now } from "../../data/now.ts";
import { Account } from "../../parts/account.tsx";
import { Con } from "../../parts/amount.tsx";
import { When } from "../../parts/time.tsx";
import { common } from "../../text/common.ts";
import { language } from "../../text/language.ts";
import { workersWords as t } from "../../text/workers.ts";

const AT_ONCE = 50;
const HOUR = 3600;

const COLUMNS = ["deposit", "accepted", "earned", "refuted", "last"] as const satisfies readonly WorkerOrder[];

/** A column's name, by which the table can be put in order. */
function Head({ name, isChosen }: { readonly name: WorkerOrder; readonly isChosen: boolean }): JSX.Element {
  return (
    <th scope="col" class="figure" aria-sort={isChosen ? "descending" : undefined}>
      <button
        type="button"
        class="plain"
        onClick={() => go("/workers", { ...Object.fromEntries(place.value.query), by: name }, true)}
      >
        {t[name]}
      </button>
    </th>
  );
}

function Row({
  worker: { id, deposit, accepted, earned, refuted, lost, last },
}: {
  readonly worker: Worker;
}): JSX.Element {
  return (
    <tr>
      <td data-name={t.owner}>
        <Account address={id} />
      </td>
      <td class="figure" data-name={t.deposit}>
        <Con wei={deposit} bare />
      </td>
      <td class="figure" data-name={t.accepted}>
        {wholeNumber(accepted, language.value)}
      </td>
      <td class="figure" data-name={t.earned}>
        <Con wei={earned} bare />
      </td>
      <td class="figure" data-name={t.refuted}>
        {refuted === 0 ? (
          "0"
        ) : (
          <span class="wrong">
            {wholeNumber(refuted, language.value)}
            <small>
              {" "}
              {t.lost} <Con wei={lost} bare />
            </small>
          </span>
        )}
      </td>
      <td class="figure" data-name={t.last}>
        {last === undefined ? t.never : now.value - last < HOUR ? t.hour : <When time={last} />}
      </td>
    </tr>
  );
}

/** Everybody who computes, in the order that the reader chose. */
export function WorkersTable({ workers }: { readonly workers: readonly Worker[] }): JSX.Element {
  const { query } = place.value;
  const shown = useSignal(AT_ONCE);
  const order = WORKER_ORDERS.find((one) => one === query.get("by")) ?? "earned";
  const sought = query.get("find") ?? "";
  const found = ordered(workers, order, sought);
  return (
    <>
      <search>
        <label class="find">
          <span>{t.seek}</span>
          <input
            type="search"
            value={sought}
            placeholder="0x…"
            spellcheck={false}
            onInput={({ currentTarget: { value } }) =>
              go("/workers", { ...Object.fromEntries(query), find: value }, true)
            }
          />
        </label>
      </search>
      {found.length === 0 ? (
        <p role="status">{t.none}</p>
      ) : (
        <table class="table workers">
          <thead>
            <tr>
              <th scope="col">{t.owner}</th>
              {COLUMNS.map((name) => (
                <Head key={name} name={name} isChosen={name === order} />
              ))}
            </tr>
          </thead>
          <tbody>
            {found.slice(0, shown.value).map((worker) => (
              <Row key={worker.id} worker={worker} />
            ))}
          </tbody>
        </table>
      )}
      {found.length > shown.value ? (
        <button
          type="button"
          class="button quiet"
          onClick={() => {
            shown.value += AT_ONCE;
          }}
        >
          {common.more}
        </button>
      ) : null}
    </>
  );
}
