import type { JSX } from "preact";
import { readTreasury } from "../../data/economy/treasury.ts";
import { useQuery } from "../../data/query.ts";
import { Budget } from "../../features/economy/budget.tsx";
import { Having } from "../../features/economy/having.tsx";
import { Payments } from "../../features/economy/payments.tsx";
import { Sum } from "../../features/economy/sum.tsx";
import { Answer, Empty } from "../../parts/answer.tsx";
import { Page, Section } from "../../parts/page.tsx";
import { treasury as t } from "../../text/economy/treasury.ts";

const EVERY_MS = 60_000;

function Known(): JSX.Element {
  const treasury = useQuery("treasury", readTreasury, { every: EVERY_MS });
  return (
    <Answer of={treasury} lines={8}>
      {(known) => {
        const { held, budgets, payments } = known;
        const coming = payments.filter(({ status }) => status === "announced").toReversed();
        const made = payments.filter(({ status }) => status !== "announced");
        return (
          <>
            <dl class="facts">
              {held.map(({ asset, amount }) => (
                <div key={asset.address}>
                  <dt>{asset.symbol}</dt>
                  <dd>
                    <Sum amount={amount} of={asset} />
                  </dd>
                </div>
              ))}
            </dl>
            <Section title={t.coming}>
              {coming.length === 0 ? (
                <Empty>{t.noneComing}</Empty>
              ) : (
                <Payments of={known} list={coming} reload={treasury.reload} />
              )}
            </Section>
            <Section title={t.budgets}>
              {budgets.length === 0 ? (
                <Empty>{t.noBudgets}</Empty>
              ) : (
                <ul class="budgets">
                  {budgets.map((budget) => (
                    <Budget key={`${budget.id}`} of={budget} payments={payments} />
                  ))}
                </ul>
              )}
            </Section>
            <Section title={t.made}>
              {made.length === 0 ? (
                <p class="note">{t.noneMade}</p>
              ) : (
                <Payments of={known} list={made} reload={treasury.reload} />
              )}
            </Section>
          </>
        );
      }}
    </Answer>
  );
}

/** What the foundation has, and where it goes. */
export default function Treasury(): JSX.Element {
  return (
    <Page title={t.title} lead={t.lead}>
      <Having contract="treasury">
        <Known />
      </Having>
    </Page>
  );
}
