import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import { titleOf } from "../../core/economy/vote.ts";
import type { PageParameters } from "../../core/match.ts";
import { readBallots } from "../../data/economy/ballot.ts";
import { type Decision, type Decisions, isOver, readDecisions } from "../../data/economy/votes.ts";
import { network } from "../../data/network.ts";
import { useQuery } from "../../data/query.ts";
import { Cast } from "../../features/economy/cast.tsx";
import { Course, standing } from "../../features/economy/course.tsx";
import { Does } from "../../features/economy/decision.tsx";
import { Having } from "../../features/economy/having.tsx";
import { Markdown } from "../../features/economy/markdown.tsx";
import { Mine } from "../../features/economy/mine.tsx";
import { Move, VetoNote } from "../../features/economy/move.tsx";
import { Tally } from "../../features/economy/tally.tsx";
import { Account } from "../../parts/account.tsx";
import { again } from "../../parts/again.ts";
import { Con } from "../../parts/amount.tsx";
import { Answer, Empty } from "../../parts/answer.tsx";
import { Page, Section } from "../../parts/page.tsx";
import { votes as t } from "../../text/economy/votes.ts";

const EVERY_MS = 10_000;

function Ballots({ of: { id, votes } }: { readonly of: Decision }): JSX.Element {
  const cast = votes.for + votes.against + votes.abstain;
  const ballots = useQuery(`ballots ${id} ${cast}`, (signal) => readBallots(id, signal), { every: EVERY_MS });
  return (
    <Answer of={ballots}>
      {(list) =>
        list.length === 0 ? (
          <p class="note">{cast === 0n ? t.noReasons : "…"}</p>
        ) : (
          <ul class="ballots">
            {list.map(({ voter, choice, weight, reason }) => (
              <li key={voter}>
                <Account address={voter} /> <i class={`swatch ${choice}`} /> {t[choice]}, <Con wei={weight} bare />
                {reason === "" ? null : <q>{reason}</q>}
              </li>
            ))}
          </ul>
        )
      }
    </Answer>
  );
}

function NotFound(): JSX.Element {
  return (
    <Empty>
      <p>
        <strong>{t.notFound}</strong> {t.notFoundHint}
      </p>
      <a class="button quiet" href={href("/economy/votes")}>
        {t.all}
      </a>
    </Empty>
  );
}

function Proposal({ of, reload }: { readonly of: Decisions; readonly reload: () => void }): JSX.Element {
  const proposal = of.proposals[0];
  if (proposal === undefined) return <NotFound />;
  const { rest } = titleOf(proposal.description);
  const isPast = isOver(proposal);
  return (
    <>
      <Course of={proposal} time={of.now} />
      <Move of={of} done={reload} />
      <Section title={t.does}>
        <Does calls={proposal.does} background={of} past={isPast} />
        {rest === "" ? null : <Markdown text={rest} />}
        <p class="note">
          {t.by} <Account address={proposal.proposer} />
        </p>
      </Section>
      <Section title={t.standing}>
        <Tally of={proposal} />
      </Section>
      {proposal.state !== "active" ? null : (
        <Section title={t.cast}>
          <Mine>{(address) => <Cast key={address} of={proposal} address={address} done={reload} />}</Mine>
        </Section>
      )}
      <Section title={t.reasons}>
        <Ballots of={proposal} />
      </Section>
      {isPast ? null : <VetoNote of={of} />}
    </>
  );
}

function Known({ id }: { readonly id: bigint }): JSX.Element {
  const decision = useQuery(`decision ${id}`, (signal) => readDecisions(signal, id), { every: EVERY_MS });
  const { data } = decision.known.value;
  const proposal = data?.proposals[0];
  const title = proposal === undefined ? t.vote : titleOf(proposal.description).title || t.untitled;
  return (
    <Page title={title} lead={data === undefined || proposal === undefined ? undefined : standing(proposal, data.now)}>
      <Answer of={decision} lines={10}>
        {(known) => <Proposal of={known} reload={() => again(decision.reload)} />}
      </Answer>
    </Page>
  );
}

/** One thing to decide: what it does, how the vote stands, and what can be done now. */
export default function Vote({ of: { id = "" } }: { readonly of: PageParameters }): JSX.Element {
  if (network().deployment.governor !== undefined && /^\d{1,78}$/.test(id)) return <Known id={BigInt(id)} />;
  return (
    <Page title={t.vote}>
      <Having contract="governor">
        <NotFound />
      </Having>
    </Page>
  );
}
