import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { go, href, place } from "../../browser/place.ts";
import { payQuery } from "../../core/pay.ts";
import { readPurses } from "../../data/pay/purses.ts";
import { useBooks, useSync } from "../../data/pay/use-books.ts";
import { Kept } from "../../features/pay/kept.tsx";
import { Scanner } from "../../features/pay/scanner.tsx";
import { Problem } from "../../features/pay/task.tsx";
import { Unlocked } from "../../features/pay/unlock.tsx";
import { Loading } from "../../parts/answer.tsx";
import { Page } from "../../parts/page.tsx";
import { purseWords as t } from "../../text/pay/purse.ts";
import { History } from "./history.tsx";
import { ListRows } from "./list.tsx";
import { More } from "./more.tsx";
import { OrderToPay } from "./order.tsx";
import { Purses } from "./purses.tsx";
import "../../features/pay/pay.css";

/** Payments that are read at once; a purse has no more open. */
const PAGE = 100;
const OPEN_MS = 3_000;
const QUIET_MS = 60_000;

/** The payout that a link names, which needs no key of a channel; or else the channels. */
export default function Pay(): JSX.Element {
  const { query } = place.value;
  const list = query.has("order") ? null : query.get("list");
  if (list === null) {
    return (
      <Unlocked title={t.title} meanwhile={<More all={[]} />}>
        <Channels />
      </Unlocked>
    );
  }
  return (
    <Page title={t.title} actions={<a href={href("/pay")}>{t.toPurse}</a>}>
      <div class="pay-column">
        <ListRows key={list} code={list} />
      </div>
    </Page>
  );
}

/** A customer's purses, and the order that a link or a code has brought. */
function Channels(): JSX.Element {
  const { query } = place.value;
  const order = query.get("order");
  const limit = useSignal(PAGE);
  const { data: all, error } = useBooks(() => readPurses(limit.value), [limit.value]);
  const sync = async (signal: AbortSignal): Promise<unknown> => {
    const used = (await readPurses(1)).filter(({ status }) => status.state !== "closed");
    return Promise.allSettled(used.map(({ purse }) => purse.sync({ signal })));
  };
  useSync(sync, all?.some(({ status }) => status.reserved > 0n) ? OPEN_MS : QUIET_MS);
  const hasPurse = all?.some(({ status }) => status.state !== "closed") === true;
  const isHome = order === null;
  return (
    <Page title={t.title} actions={isHome ? undefined : <a href={href("/pay")}>{t.toPurse}</a>}>
      <div class="pay-column">
        <Problem error={error} />
        {all === undefined && error === undefined ? <Loading /> : null}
        {all !== undefined && order !== null ? <OrderToPay key={query.toString()} query={query} all={all} /> : null}
        {all !== undefined && isHome ? (
          <>
            <Purses all={all} />
            <Scanner label={t.scanOrder} isMain={hasPurse} onCode={(text) => go("/pay", payQuery(text))} />
            <History all={all} limit={limit.value} onMore={() => (limit.value += PAGE)} />
            <More all={all} />
          </>
        ) : null}
        {hasPurse ? (
          <div hidden={!isHome}>
            <Kept ifCleared={t.ifCleared} />
          </div>
        ) : null}
      </div>
    </Page>
  );
}
