import type { Address } from "@conun/sdk";
import type { Project, Sponsorship } from "@conun/sdk/internal/economy";
import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import { day, shortCon, shortHex, wholeNumber } from "../../core/format.ts";
import { reader } from "../../data/conun.ts";
import { type ProjectJob, readProjectJobs } from "../../data/economy/project.ts";
import { useQuery } from "../../data/query.ts";
import { again } from "../../parts/again.ts";
import { Con } from "../../parts/amount.tsx";
import { Answer } from "../../parts/answer.tsx";
import { ListedGuarantee } from "../../parts/guarantee.tsx";
import { research as t } from "../../text/economy/research.ts";
import { language } from "../../text/language.ts";
import { Act } from "../../wallet/act.tsx";
import { approve } from "../../wallet/approve.tsx";
import { Exact } from "../../wallet/exact.tsx";
import "./research.css";

interface JobsProps {
  readonly of: Pick<Project, "id" | "pot">;
  readonly done: () => void;
}

/** Jobs that a project had done, with the way to their results. */
export function Jobs({ of: { id, pot }, done }: JobsProps): JSX.Element {
  const jobs = useQuery(`jobs of ${id}`, (signal) => readProjectJobs(id, signal));
  const number = (count: number): string => wholeNumber(count, language.value);
  return (
    <>
      <h4>{t.jobs}</h4>
      <Answer of={jobs}>
        {(list) =>
          list.length === 0 ? (
            <p class="note">{t.noJobs}</p>
          ) : (
            <ul class="done-jobs">
              {list.map((job) => (
                <li key={job.id}>
                  <a href={href(`/job/${job.id}`)}>{job.name ?? t.job(shortHex(job.id))}</a>
                  <span>
                    <ListedGuarantee job={job} /> · {t.accepted(number(job.settled), number(job.batches))} ·{" "}
                    <Con wei={job.spent} bare />{" "}
                    {job.rest > 0n ? <Reclaim of={job} pot={pot} done={() => again(jobs.reload, done)} /> : null}
                    {job.announced === undefined ? null : (
                      <Announced of={job.announced} done={() => again(jobs.reload, done)} />
                    )}
                  </span>
                </li>
              ))}
            </ul>
          )
        }
      </Answer>
    </>
  );
}

/** What a project is going to pay for a job; anybody has it paid once the notice is over. */
function Announced({ of, done }: { readonly of: Sponsorship; readonly done: () => void }): JSX.Element {
  const { jobId, waiting, readyAt, isDue } = of;
  const sum = `${shortCon(waiting, language.value)} CON`;
  if (!isDue) return <>· {t.announced(sum, day(readyAt, language.value))}</>;
  const lines = [[t.fromProject, <Exact key="waiting" amount={waiting} />]] as const;
  const pay = () =>
    approve({ title: t.sponsorTitle, lines, note: t.payAnnouncedNote, act: t.sponsor }, async ({ client }) => {
      const [{ getJobSpec }, { paySponsorship }] = await Promise.all([
        import("@conun/sdk"),
        import("@conun/sdk/economy"),
      ]);
      return paySponsorship(client, await getJobSpec(client, { jobId }));
    });
  return <Act kind="plain" label={t.payAnnounced(sum)} run={pay} done={done} />;
}

interface ReclaimProps {
  readonly of: ProjectJob;
  /** Where the project's money is. */
  readonly pot: Address;
  readonly done: () => void;
}

function Reclaim({ of: { id, rest }, pot, done }: ReclaimProps): JSX.Element {
  const actOf = (wei: bigint): string => t.reclaim(`${shortCon(wei, language.value)} CON`);
  const reclaim = async (): Promise<void> => {
    const [{ client }, { getJobSpec, getRefundable, jobId }, { reclaimGrant }] = await Promise.all([
      reader(),
      import("@conun/sdk"),
      import("@conun/sdk/economy"),
    ]);
    const { spec } = await getJobSpec(client, { jobId: jobId(id) });
    const back = await getRefundable(client, { spec, payer: pot });
    const lines = [[t.comesBack, <Con key="rest" wei={back} bare />]] as const;
    await approve({ title: t.reclaimTitle, lines, note: t.reclaimNote, act: actOf(back) }, (conun) =>
      reclaimGrant(conun.client, { spec }),
    );
  };
  return <Act kind="plain" label={actOf(rest)} run={reclaim} done={done} />;
}
