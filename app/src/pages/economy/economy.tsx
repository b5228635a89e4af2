import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import { readFees } from "../../data/economy/fees.ts";
import { readSupply } from "../../data/economy/supply.ts";
import { network } from "../../data/network.ts";
import { useQuery } from "../../data/query.ts";
import { Fees } from "../../features/economy/fees.tsx";
import { Having } from "../../features/economy/having.tsx";
import { Supply } from "../../features/economy/supply.tsx";
import { Unlocking } from "../../features/economy/unlocking.tsx";
import { again } from "../../parts/again.ts";
import { Answer } from "../../parts/answer.tsx";
import { Page, Section } from "../../parts/page.tsx";
import { economy as t } from "../../text/economy/economy.ts";
import { account } from "../../wallet/account.ts";

const EVERY_MS = 60_000;
/** Pages that lead further, with the contract that each is about. */
const PAGES = [
  ["sale", "sale"],
  ["research", "research"],
  ["treasury", "treasury"],
  ["votes", "governor"],
] as const;

function WhereFeesGo(): JSX.Element {
  const fees = useQuery("fees", readFees, { every: EVERY_MS });
  return (
    <Answer of={fees} lines={8}>
      {(known) => <Fees of={known} reload={() => again(fees.reload)} />}
    </Answer>
  );
}

/** Who holds CON, what unlocks when, where fees go. */
export default function Economy(): JSX.Element {
  const supply = useQuery("supply", readSupply, { every: EVERY_MS });
  const address = account.value?.address;
  const { deployment } = network();
  const pages = PAGES.filter(([, contract]) => deployment[contract] !== undefined);
  return (
    <Page title={t.title} lead={t.lead}>
      <Section title={t.allCon} note={t.allConNote}>
        <Answer of={supply} lines={12}>
          {(known) => <Supply of={known} />}
        </Answer>
      </Section>
      {address === undefined ? null : <Unlocking key={address} address={address} />}
      <Section title={t.fees} note={t.feesNote}>
        <Having contract="splitter">
          <WhereFeesGo />
        </Having>
      </Section>
      {pages.length === 0 ? null : (
        <Section title={t.more}>
          <ul class="ways">
            {pages.map(([page]) => (
              <li key={page}>
                <a href={href(`/economy/${page}`)}>{t[`${page}Page`]}</a>
                <p>{t[`${page}PageNote`]}</p>
              </li>
            ))}
          </ul>
        </Section>
      )}
    </Page>
  );
}
