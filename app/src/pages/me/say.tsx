import type { Address } from "@conun/sdk";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { refusalOf } from "../../core/receiver.ts";
import { network } from "../../data/network.ts";
import { Voting } from "../../features/economy/voting.tsx";
import { Section } from "../../parts/page.tsx";
import { meWords as t } from "../../text/me.ts";
import { Act } from "../../wallet/act.tsx";
import { approve } from "../../wallet/approve.tsx";
import { Field } from "../../wallet/field.tsx";
import { Form } from "../../wallet/form.tsx";
import { ask, type ModalProps } from "../../wallet/modal.tsx";
import { useSameAccount } from "../../wallet/same-account.ts";

/** Asks who shall vote with the CON of an account, and lets them. */
async function entrust(own: Address): Promise<void> {
  const [{ address }, { isAddress }] = await Promise.all([import("@conun/sdk"), import("../../data/ethers.ts")]);
  const check = { own, deployment: network().deployment, isAddress };
  const to = await ask<Address>(function Entrust({ answer, close }: ModalProps<Address>): JSX.Element {
    useSameAccount(close);
    const typed = useSignal("");
    const wrong = useSignal<string | undefined>(undefined);
    const next = (): void => {
      const refusal = refusalOf(typed.value.trim(), check);
      wrong.value = refusal && t[refusal];
      if (refusal === undefined) answer(address(typed.value.trim()));
    };
    return (
      <Form title={t.sayOther} act={t.next} run={next} close={close}>
        <p class="note">{t.sayOtherLead}</p>
        <Field
          label={t.address}
          note={t.toNote}
          value={typed.value}
          wrong={wrong.value}
          onInput={(value) => {
            typed.value = value;
          }}
        />
      </Form>
    );
  });
  const lines = [[t.to, <code>{to}</code>]] as const;
  await approve({ title: t.sayTitle, lines, note: t.sayOtherLead, act: t.sayOther }, async ({ client }) =>
    (await import("@conun/sdk/economy")).delegate(client, { to }),
  );
}

/** What an account has to say in decisions about CONUN. */
export function Say({
  address,
  reload,
}: {
  readonly address: Address;
  readonly reload: () => void;
}): JSX.Element | null {
  if (network().deployment.votes === undefined) return null;
  return (
    <Section title={t.say}>
      <Voting address={address} />
      <p class="actions">
        <Act kind="button quiet small" label={t.sayOther} run={() => entrust(address)} done={reload} />
      </p>
    </Section>
  );
}
