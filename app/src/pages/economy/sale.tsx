import type { Address } from "@conun/sdk";
import type { JSX } from "preact";
import { day, relativeTime } from "../../core/format.ts";
import { readPurchase, readSale, type SaleNow } from "../../data/economy/sale.ts";
import { now } from "../../data/now.ts";
import { useQuery } from "../../data/query.ts";
import { Buy } from "../../features/economy/buy.tsx";
import { Having } from "../../features/economy/having.tsx";
import { Leftover } from "../../features/economy/leftover.tsx";
import { Mine } from "../../features/economy/mine.tsx";
import { Progress } from "../../features/economy/progress.tsx";
import { Purchase } from "../../features/economy/purchase.tsx";
import { Answer } from "../../parts/answer.tsx";
import { Page, Section } from "../../parts/page.tsx";
import { sale as t } from "../../text/economy/sale.ts";
import { language } from "../../text/language.ts";
import { account } from "../../wallet/account.ts";

const EVERY_MS = 15_000;

function standing({ status, opens, closes }: SaleNow["sale"]): string {
  const when = (time: number): string => relativeTime(time, now.value, language.value);
  switch (status) {
    case "upcoming":
      return t.upcoming(when(opens));
    case "open":
      return t.open(when(closes));
    default:
      return t[status];
  }
}

function Sale({ of, reload }: { readonly of: SaleNow; readonly reload: () => void }): JSX.Element {
  const { sale } = of;
  const buyer: Address | undefined = account.value?.address;
  const purchase = useQuery(
    buyer === undefined ? undefined : `purchase ${buyer}`,
    (signal) => readPurchase(buyer as Address, signal),
    { every: EVERY_MS },
  );
  const again = (): void => {
    reload();
    purchase.reload();
  };
  const isOver = sale.status === "succeeded" || sale.status === "failed";
  return (
    <>
      <Section title={standing(sale)}>
        <Progress of={of} />
      </Section>
      {isOver ? null : (
        <>
          <p>{t.ifReached(day(sale.claimableFrom, language.value))}</p>
          <p>{t.ifMissed}</p>
          <Section title={t.prices} note={t.pricesNote}>
            <Buy of={of} purchase={purchase.known.value.data} reload={again} />
          </Section>
        </>
      )}
      {buyer === undefined && !isOver ? null : (
        <Section title={t.mine}>
          <Mine note={t.mineNote}>
            {() => (
              <Answer of={purchase} lines={2}>
                {(known) => <Purchase of={of} purchase={known} reload={again} />}
              </Answer>
            )}
          </Mine>
        </Section>
      )}
      {isOver ? <Leftover of={sale} reload={reload} /> : null}
    </>
  );
}

function Known(): JSX.Element {
  const sale = useQuery("sale", readSale, { every: EVERY_MS });
  return (
    <Answer of={sale} lines={8}>
      {(known) => <Sale of={known} reload={sale.reload} />}
    </Answer>
  );
}

/** How the sale of CON stands, what it costs, and buying, having or taking back. */
export default function SalePage(): JSX.Element {
  return (
    <Page title={t.title} lead={t.lead}>
      <Having contract="sale">
        <Known />
      </Having>
    </Page>
  );
}
