import type { Address, Hex } from "@conun/sdk";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import { parseAmount } from "../../core/amounts.ts";
import { isAddress } from "../../core/events/filter.ts";
import { shortHex } from "../../core/format.ts";
import { isJobId } from "../../core/job.ts";
import { readMember } from "../../data/economy/project.ts";
import type { FundedProject } from "../../data/economy/research.ts";
import { useQuery } from "../../data/query.ts";
import { Account } from "../../parts/account.tsx";
import { research as t } from "../../text/economy/research.ts";
import { account } from "../../wallet/account.ts";
import { Act } from "../../wallet/act.tsx";
import { approve } from "../../wallet/approve.tsx";
import { Exact } from "../../wallet/exact.tsx";
import { Amount, held, Text } from "./inputs.tsx";
import "./research.css";

interface MemberProps {
  readonly of: FundedProject;
  readonly done: () => void;
}

/** What those who belong to a project can do; nothing for others. */
export function Member({ of, done }: MemberProps): JSX.Element | null {
  const address = account.value?.address;
  const member = useQuery(address === undefined ? undefined : `member ${of.id} ${address}`, (signal) =>
    readMember(of.id, address as Address, signal),
  );
  if (address === undefined || member.known.value.data !== true) return null;
  return (
    <>
      {of.active ? <Sponsor of={of} done={done} /> : null}
      {of.lead.toLowerCase() === address.toLowerCase() ? <People id={of.id} /> : null}
    </>
  );
}

function Sponsor({ of: { id }, done }: MemberProps): JSX.Element {
  const job = useSignal("");
  const typed = useSignal("");
  const amount = parseAmount(typed.value) ?? 0n;
  const isWrong = job.value !== "" && !isJobId(job.value.trim());
  const sponsor = () => {
    const jobId = job.value.trim();
    const lines = [
      [t.jobId, <code key="job">{shortHex(jobId)}</code>],
      [t.fromProject, <Exact key="amount" amount={amount} />],
    ] as const;
    return approve({ title: t.sponsorTitle, lines, note: t.sponsorNote, act: t.sponsor }, async ({ client }) => {
      const [{ getJobSpec, jobId: checked }, { sponsorJob }] = await Promise.all([
        import("@conun/sdk"),
        import("@conun/sdk/economy"),
      ]);
      const { spec } = await getJobSpec(client, { jobId: checked(jobId) });
      return sponsorJob(client, { spec, amount });
    });
  };
  return (
    <div class="form">
      <p>{t.member}</p>
      <p>
        <a class="button small" href={href("/new", { project: id })}>
          {t.postFor}
        </a>
      </p>
      <p>{t.sponsorMore}</p>
      <Text label={t.jobId} note={isWrong ? t.wrongNumber : undefined} {...held(job)} />
      <Amount label={t.amount} of={typed} />
      <Act
        kind="button quiet"
        label={t.sponsor}
        disabled={amount === 0n || isWrong || job.value === ""}
        run={sponsor}
        done={done}
      />
    </div>
  );
}

function People({ id }: { readonly id: Hex }): JSX.Element {
  const typed = useSignal("");
  const requester = typed.value.trim() as Address;
  const isValid = isAddress(requester);
  const set = (member: boolean) => () =>
    approve(
      {
        title: member ? t.addTitle : t.removeTitle,
        lines: [[t.who, <Account key="who" address={requester} />]],
        act: member ? t.add : t.remove,
      },
      async ({ client }) => (await import("@conun/sdk/economy")).setMember(client, { id, requester, member }),
    );
  return (
    <div class="form">
      <p>{t.people}</p>
      <Text label={t.address} note={typed.value !== "" && !isValid ? t.wrongAddress : undefined} {...held(typed)} />
      <p class="actions">
        <Act kind="button quiet" label={t.add} disabled={!isValid} run={set(true)} />
        <Act kind="button quiet" label={t.remove} disabled={!isValid} run={set(false)} />
      </p>
    </div>
  );
}
