import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import { titleOf } from "../../core/economy/vote.ts";
import { type Decision, type Decisions, isOver, readDecisions } from "../../data/economy/votes.ts";
import { useQuery } from "../../data/query.ts";
import { standing } from "../../features/economy/course.tsx";
import { Does } from "../../features/economy/decision.tsx";
import { Having } from "../../features/economy/having.tsx";
import { Mine } from "../../features/economy/mine.tsx";
import { Propose } from "../../features/economy/propose.tsx";
import { Tally } from "../../features/economy/tally.tsx";
import { Voting } from "../../features/economy/voting.tsx";
import { again } from "../../parts/again.ts";
import { Answer, Empty } from "../../parts/answer.tsx";
import { Page, Section } from "../../parts/page.tsx";
import { votes as t } from "../../text/economy/votes.ts";

const EVERY_MS = 15_000;
/** Sentences about one proposal in the list. */
const SENTENCES = 3;

function Proposals({ of, list }: { readonly of: Decisions; readonly list: readonly Decision[] }): JSX.Element {
  return (
    <ul class="proposals">
      {list.map((one) => {
        return (
          <li key={`${one.id}`}>
            <div>
              <h3>
                <a href={href(`/economy/vote/${one.id}`)}>{titleOf(one.description).title || t.untitled}</a>
              </h3>
              <Does calls={one.does} background={of} past={isOver(one)} most={SENTENCES} />
            </div>
            <div>
              <p>{standing(one, of.now)}</p>
              {one.state === "pending" ? null : <Tally of={one} small />}
            </div>
          </li>
        );
      })}
    </ul>
  );
}

function Decide(): JSX.Element {
  const decisions = useQuery("decisions", (signal) => readDecisions(signal), { every: EVERY_MS });
  return (
    <>
      <Section title={t.mine}>
        <Mine>{(address) => <Voting address={address} />}</Mine>
      </Section>
      <Answer of={decisions} lines={8}>
        {(known) => {
          const open = known.proposals.filter((one) => !isOver(one));
          const past = known.proposals.filter(isOver);
          return (
            <>
              <Section title={t.open}>
                {open.length === 0 ? <Empty>{t.noneOpen}</Empty> : <Proposals of={known} list={open} />}
              </Section>
              <Propose background={known} done={() => again(decisions.reload)} />
              {past.length === 0 ? null : (
                <Section title={t.past}>
                  <Proposals of={known} list={past} />
                </Section>
              )}
            </>
          );
        }}
      </Answer>
    </>
  );
}

/** What there is to decide, and what the reader can vote with. */
export default function Votes(): JSX.Element {
  return (
    <Page title={t.title} lead={t.lead}>
      <Having contract="governor">
        <Decide />
      </Having>
    </Page>
  );
}
