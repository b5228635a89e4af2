import type { Address } from "@conun/sdk";
import type { ProposedCall } from "@conun/sdk/internal/economy";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { go } from "../../browser/place.ts";
import { type Fields, IDEAS, type Idea, wantedOf } from "../../core/economy/propose.ts";
import { duration } from "../../core/format.ts";
import { type Drafted, draft, readPayable } from "../../data/economy/propose.ts";
import type { Decisions } from "../../data/economy/votes.ts";
import { useQuery } from "../../data/query.ts";
import { messageOf } from "../../parts/message.ts";
import { Section } from "../../parts/page.tsx";
import { proposing as t } from "../../text/economy/propose.ts";
import { language } from "../../text/language.ts";
import { Act } from "../../wallet/act.tsx";
import { approve } from "../../wallet/approve.tsx";
import { Does } from "./decision.tsx";
import { IdeaFields } from "./idea-fields.tsx";
import { Choice, Text } from "./inputs.tsx";

interface ProposeProps {
  readonly background: Decisions;
  readonly done: () => void;
}

/** Proposes something to be voted on; the form opens when somebody wants to. */
export function Propose(props: ProposeProps): JSX.Element {
  const open = useSignal(false);
  return (
    <Section title={t.propose} note={t.note}>
      {open.value ? (
        <Form {...props} />
      ) : (
        <button
          type="button"
          class="button quiet"
          onClick={() => {
            open.value = true;
          }}
        >
          {t.start}
        </button>
      )}
    </Section>
  );
}

function Form({ background, done }: ProposeProps): JSX.Element {
  const idea = useSignal<Idea>("share");
  const fields = useSignal<Fields>({});
  const drafted = useSignal<Drafted | { readonly error: unknown } | undefined>(undefined);
  const payable = useQuery("payable", readPayable).known.value.data ?? [];
  const decimals = payable.find(({ address }) => address === fields.value.asset)?.decimals;
  const { title = "", why = "" } = fields.value;
  useEffect(() => {
    let over = false;
    const show = (next: typeof drafted.value): void => {
      if (!over) drafted.value = next;
    };
    draftOf(idea.value, fields.value, background, decimals).then(show, (error: unknown) => show({ error }));
    return () => {
      over = true;
    };
  }, [idea.value, fields.value, decimals]);
  const set = (name: string) => (value: string) => {
    fields.value = { ...fields.value, [name]: value };
  };
  const span = (seconds: number | bigint | undefined): string => duration(Number(seconds ?? 0), language.value);
  const send = (call: ProposedCall) => async () => {
    const lines = [
      [t.opens, t.after(span(background.rules.votingDelay))],
      [t.lasts, span(background.rules.votingPeriod)],
    ] as const;
    const text = [title.trim(), why.trim()].filter((part) => part !== "").join("\n\n");
    const { id } = await approve(
      { title: t.titleOf(title.trim()), lines, note: t.trial, act: t.act },
      async ({ client }) => {
        const { propose, reservedFor } = await import("@conun/sdk/economy");
        return propose(client, { description: reservedFor(client.address as Address, text), calls: [call] });
      },
    );
    done();
    go(`/economy/vote/${id}`);
  };
  const known = drafted.value;
  return (
    <div class="form">
      <Choice
        label={t.what}
        value={idea.value}
        options={IDEAS.map((one) => [one, t[one]])}
        set={(value) => {
          idea.value = value as Idea;
        }}
      />
      <IdeaFields idea={idea.value} fields={fields.value} set={set} background={background} payable={payable} />
      <Text label={t.title} value={title} set={set("title")} />
      <Text label={t.why} value={why} set={set("why")} rows={3} />
      {known === undefined ? (
        <p class="note">{t.missing}</p>
      ) : "error" in known ? (
        <p class="wrong">
          {t.unfit} {messageOf(known.error).message}
        </p>
      ) : (
        <>
          <p>{t.preview}</p>
          <Does calls={[known.does]} background={{ ...background, assets: known.assets }} />
          <Act label={t.act} disabled={title.trim() === ""} run={send(known.call)} />
        </>
      )}
    </div>
  );
}

async function draftOf(
  idea: Idea,
  fields: Fields,
  { rules, now }: Decisions,
  decimals: number | undefined,
): Promise<Drafted | undefined> {
  const wanted = wantedOf(idea, fields, rules, now, decimals);
  return wanted && draft(wanted);
}
