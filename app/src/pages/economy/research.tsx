import type { JSX } from "preact";
import { readResearch } from "../../data/economy/research.ts";
import { useQuery } from "../../data/query.ts";
import { Give } from "../../features/economy/give.tsx";
import { Having } from "../../features/economy/having.tsx";
import { Project } from "../../features/economy/project.tsx";
import { Register } from "../../features/economy/register.tsx";
import { again } from "../../parts/again.ts";
import { Con } from "../../parts/amount.tsx";
import { Answer, Empty } from "../../parts/answer.tsx";
import { Page, Section } from "../../parts/page.tsx";
import { research as t } from "../../text/economy/research.ts";
import { Act } from "../../wallet/act.tsx";
import { approve } from "../../wallet/approve.tsx";

const EVERY_MS = 60_000;

const payGrants = () =>
  approve({ title: t.pay, lines: [], note: t.payNote, act: t.pay }, async ({ client }) =>
    (await import("@conun/sdk/economy")).payGrants(client),
  );

function Known(): JSX.Element {
  const research = useQuery("research", readResearch, { every: EVERY_MS });
  return (
    <Answer of={research} lines={8}>
      {({ projects, pot, canGrant }) => (
        <>
          <Section title={t.all} note={t.allNote}>
            <p class="large">
              <Con wei={pot} />
            </p>
            <Give done={() => again(research.reload)} />
            {canGrant && pot > 0n && projects.some(({ weight }) => weight > 0) ? (
              <p>
                <Act kind="plain" label={t.pay} run={payGrants} done={() => again(research.reload)} />{" "}
                <span class="note">{t.payNote}</span>
              </p>
            ) : null}
          </Section>
          <Section title={t.projects}>
            {projects.length === 0 ? (
              <Empty>{t.none}</Empty>
            ) : (
              <ul class="projects">
                {projects.map((one) => (
                  <Project key={one.id} of={one} done={() => again(research.reload)} />
                ))}
              </ul>
            )}
          </Section>
          <Section title={t.register} note={t.registerNote}>
            <Register done={() => again(research.reload)} />
          </Section>
        </>
      )}
    </Answer>
  );
}

/** Research projects, their money, and the jobs that it paid for. */
export default function Research(): JSX.Element {
  return (
    <Page title={t.title} lead={t.lead}>
      <Having contract="research">
        <Known />
      </Having>
    </Page>
  );
}
