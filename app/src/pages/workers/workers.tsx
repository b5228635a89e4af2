import type { Worker } from "@conun/sdk/history";
import { MOST_WORKERS, workers as workersQuestion } from "@conun/sdk/history";
import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import { wholeNumber } from "../../core/format.ts";
import { ask } from "../../data/history.ts";
import { now } from "../../data/now.ts";
import { useQuery } from "../../data/query.ts";
import { Con } from "../../parts/amount.tsx";
import { Answer, Empty } from "../../parts/answer.tsx";
import { Facts, Page, Section } from "../../parts/page.tsx";
import { common } from "../../text/common.ts";
import { language } from "../../text/language.ts";
import { workersWords as t } from "../../text/workers.ts";
import { Spread } from "./spread.tsx";
import { WorkersTable } from "./table.tsx";
import "./workers.css";

const EVERY_MS = 30_000;
/** The subgraph knows the hour of somebody's last work: this much later it may have been an hour ago. */
const RECENT = 7200;

const sum = (workers: readonly Worker[], field: "deposit" | "earned"): bigint =>
  workers.reduce((all, worker) => all + worker[field], 0n);

function Everybody({ workers }: { readonly workers: readonly Worker[] }): JSX.Element {
  const active = workers.filter(({ last = 0 }) => now.value - last < RECENT).length;
  const number = (n: number): string => wholeNumber(n, language.value);
  return (
    <>
      <Facts
        of={[
          [t.people, number(workers.length)],
          [t.active, number(active)],
          [t.deposits, <Con key="deposits" wei={sum(workers, "deposit")} bare />],
          [t.earnedAll, <Con key="earned" wei={sum(workers, "earned")} bare />],
        ]}
      />
      <Spread workers={workers} />
      <Section title={t.everybody} note={workers.length < MOST_WORKERS ? undefined : t.most(number(MOST_WORKERS))}>
        <WorkersTable workers={workers} />
      </Section>
    </>
  );
}

/** Who computes on the network: what they put up, did and earned. */
export default function Workers(): JSX.Element {
  const workers = useQuery("workers", (signal) => ask(workersQuestion(), signal), { every: EVERY_MS });
  const actions = (
    <>
      <a class="button quiet" href={href("/pools")}>
        {t.pools}
      </a>
      <a class="button" href={href("/earn")}>
        {t.join}
      </a>
    </>
  );
  return (
    <Page title={common.workers} lead={t.lead} actions={actions}>
      <Answer of={workers} lines={10}>
        {(found) =>
          found.length === 0 ? (
            <Empty>
              <p>{t.nobody}</p>
            </Empty>
          ) : (
            <Everybody workers={found} />
          )
        }
      </Answer>
    </Page>
  );
}
