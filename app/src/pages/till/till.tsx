import type { Till } from "@conun/sdk/pay";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { href, place } from "../../browser/place.ts";
import { shortHex } from "../../core/format.ts";
import { readTills } from "../../data/pay/tills.ts";
import { useBooks, useSync } from "../../data/pay/use-books.ts";
import { Problem } from "../../features/pay/task.tsx";
import { Unlocked } from "../../features/pay/unlock.tsx";
import { Loading } from "../../parts/answer.tsx";
import { Page } from "../../parts/page.tsx";
import { tillWords as t } from "../../text/pay/till.ts";
import { Approval } from "./approval.tsx";
import { Day } from "./day.tsx";
import { Keypad } from "./keypad.tsx";
import { Selling } from "./selling.tsx";
import { SetUp } from "./set-up.tsx";
import { Takings, Warnings } from "./takings.tsx";
import "../../features/pay/pay.css";
import "./till.css";

const SYNC_MS = 60_000;

/** Has the till follow its hub: a standing order, or one that was put away, may be paid at any time. */
function useFollowing(till: Till, isOpen: boolean): void {
  useEffect(() => {
    const over = new AbortController();
    const follow = async (): Promise<void> => {
      // Each is in the books by then, which the page reads.
      for await (const _ of till.watch({ signal: over.signal }));
    };
    if (isOpen) follow().catch(() => undefined);
    return () => over.abort();
  }, [isOpen]);
}

function Counter({ till, isNewest }: { readonly till: Till; readonly isNewest: boolean }): JSX.Element {
  const { data: status, error } = useBooks(() => till.status());
  useSync((signal) => till.sync({ signal }), SYNC_MS);
  useFollowing(till, status?.state === "open");
  if (status === undefined) return error === undefined ? <Loading /> : <Problem error={error} />;
  const order = place.value.query.get("order");
  const next =
    status.state === "open" ? (
      <Keypad till={till} />
    ) : isNewest ? (
      <a href={href("/till", { new: "1" })}>{t.newTill}</a>
    ) : null;
  return (
    <>
      <Warnings till={till} status={status} />
      <div class="counter">
        <div class="pay-column">{order === null ? next : <Selling key={order} till={till} code={order} />}</div>
        <div>
          <Day till={till} />
          <Takings till={till} status={status} />
        </div>
      </div>
    </>
  );
}

/** This browser's till, or the way to one; or a till's request to the merchant whose wallet is here. */
export default function TillPage(): JSX.Element {
  const request = place.value.query.get("approve");
  if (request !== null) return <Approval key={request} request={request} />;
  return (
    <Unlocked title={t.title}>
      <Terminals />
    </Unlocked>
  );
}

function Terminals(): JSX.Element {
  const { query } = place.value;
  const { data: tills, error } = useBooks(readTills);
  if (tills === undefined)
    return <Page title={t.title}>{error === undefined ? <Loading /> : <Problem error={error} />}</Page>;
  const till = tills.find(({ id }) => id === query.get("till")) ?? tills.at(-1);
  if (till === undefined || query.has("new")) return <SetUp earlier={tills.length} />;
  const others = tills.filter((one) => one !== till);
  return (
    <Page title={till.name || t.title}>
      <Counter key={till.id} till={till} isNewest={till === tills.at(-1)} />
      {others.length === 0 ? null : (
        <p class="actions">
          {t.otherTills}
          {others.map(({ id, name }) => (
            <a key={id} href={href("/till", { till: id })}>
              {name} {shortHex(id)}
            </a>
          ))}
        </p>
      )}
    </Page>
  );
}
