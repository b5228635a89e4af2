import type { JSX } from "preact";
import { useEffect, useLayoutEffect, useMemo } from "preact/hooks";
import type { Terms } from "../../../../../worker-node/src/fleet/public/protocol.ts";
import { go, place } from "../../../browser/place.ts";
import { duration, shortCon } from "../../../core/format.ts";
import { computeFor, coordinators } from "../../../data/coordinators.ts";
import { Page } from "../../../parts/page.tsx";
import { computeWords } from "../../../text/compute.ts";
import { language } from "../../../text/language.ts";
import { nodeWords as t } from "../../../text/node.ts";
import { Device } from "../device.tsx";
import { stayOn, visible } from "../power.ts";
import { BrowserNode, isFinal } from "./browser-node.ts";
import { NodeKey } from "./node-key.tsx";

/** This device at work for one of the site's public coordinators. A link to any other leads to "Earn". */
export default function Public(): JSX.Element | null {
  const url = coordinators().find((one) => one === place.value.query.get("coordinator"));
  const isLost = url === undefined && place.value.path === "/compute/public";
  useEffect(() => {
    if (isLost) go("/earn", {}, true);
  }, [isLost]);
  return url === undefined ? null : <AtWork key={url} url={url} />;
}

/** Starts something whenever a condition begins to hold, and fires its signal when that ends. */
function useWhile(holds: boolean, start: (over: AbortSignal) => unknown): void {
  // Not `useEffect`, which waits for a frame that a hidden page never gets.
  useLayoutEffect(() => {
    const over = new AbortController();
    if (holds) start(over.signal);
    return () => over.abort();
  }, [holds]);
}

function stateOf({ offline, pause, isBusy }: BrowserNode): { readonly state: string; readonly now: string } {
  if (!visible.value) return { state: "hidden", now: computeWords.hidden };
  if (offline.value !== undefined) return { state: offline.value, now: t[offline.value] };
  if (pause.value !== undefined) return { state: pause.value, now: computeWords[pause.value] };
  return isBusy.value ? { state: "computing", now: t.computing } : { state: "waiting", now: computeWords.waiting };
}

function termsText({ sharePercent, holdBackPercent, holdBackDays, minPayout, outlook, payoutSeconds }: Terms): string {
  const use = outlook?.firstDay;
  const earns =
    use === undefined ? "" : `${t.outlook(shortCon(BigInt(use.hourlyPay), language.value), use.busyPercent)} `;
  const [least, interval] = [BigInt(minPayout), duration(payoutSeconds, language.value)];
  const payout = least === 0n ? t.payoutOfAll(interval) : t.payout(shortCon(least, language.value), interval);
  return `${earns}${t.terms(sharePercent, holdBackPercent, holdBackDays)} ${payout}`;
}

function AtWork({ url }: { readonly url: string }): JSX.Element {
  const node = useMemo(() => new BrowserNode(url), [url]);
  const runs = node.pause.value !== "off";
  const isOver = isFinal(node.offline.value);
  const isStuck = isOver || node.offline.value === "away" || node.offline.value === "upgradeCoordinator";
  // Browsers freeze hidden pages, so those keep neither the connection nor the other windows waiting.
  useWhile(visible.value, (over) => node.run(over));
  useWhile(runs && !isOver, stayOn);
  const statement = node.statement.value;
  return (
    <Page title={computeWords.title} lead={t.lead(new URL(url).host)}>
      {statement?.isPayoutBlocked ? <p class="notice stale">{t.blocked}</p> : null}
      <Device
        {...stateOf(node)}
        runs={runs}
        toggle={() => computeFor(runs ? undefined : url)}
        leave={isStuck ? () => go("/earn") : undefined}
        seeds={node.seeds.value}
        tasks={statement?.tasks}
        earned={statement?.earned}
        amounts={[
          [computeWords.awaited, statement?.pending],
          [t.heldBack, statement?.heldBack],
          [t.due, statement?.due],
          [t.paid, statement?.paid],
        ]}
        note={node.terms.value === undefined ? "" : termsText(node.terms.value)}
      />
      {node.pocket.value === undefined ? null : <NodeKey pocket={node.pocket.value} />}
    </Page>
  );
}
