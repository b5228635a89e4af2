import type { UserUsage } from "@conun/sdk/internal";
import { MAX_MACHINES } from "@conun/sdk/internal";
import type { DecisionAnswer } from "@conun/sdk/internal/pools";
import { useSignal } from "@preact/signals";
import type { ComponentType, JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import type { Administration } from "../../data/administration.ts";
import { Copy } from "../../parts/copy.tsx";
import { administrationWords as t } from "../../text/administration.ts";
import { common } from "../../text/common.ts";
import { Field } from "../../wallet/field.tsx";
import { Form } from "../../wallet/form.tsx";
import { ask, HEADING, type ModalProps } from "../../wallet/modal.tsx";

type Decide = Administration["decide"];

/** These dialogs do their own work, so nothing follows from their being closed. */
const show = (Content: ComponentType<ModalProps<never>>): void => void ask(Content).catch(() => undefined);

interface Issue extends DecisionAnswer {
  readonly name: string;
  readonly isForDesktops: boolean;
}

/** The only place that ever holds a new invitation. */
function Issued({ issue, close }: { readonly issue: Issue; readonly close: () => void }): JSX.Element {
  const { name, isForDesktops, invitation = "", fingerprint } = issue;
  const heading = useRef<HTMLHeadingElement>(null);
  // The button that had the focus is gone.
  useEffect(() => heading.current?.focus(), []);
  return (
    <div class="issued-invitation">
      <h2 id={HEADING} ref={heading} tabIndex={-1}>
        {t.issued(name)}
      </h2>
      <p>{t.once}</p>
      <p class="invitation-secret">
        <code>{invitation}</code> <Copy text={invitation} />
      </p>
      <p>
        {isForDesktops ? t.forDesktops : t.forUser}
        <code>{isForDesktops ? "conun-worker join --containers --service" : "conun login"}</code>
      </p>
      {fingerprint === undefined ? null : (
        <p>
          {t.fingerprint}
          <code>{fingerprint}</code>
        </p>
      )}
      <div class="actions">
        <button type="button" class="button quiet" onClick={close}>
          {common.close}
        </button>
      </div>
    </div>
  );
}

const placesIn = (text: string): number | undefined =>
  /^\s*[1-9]\d*\s*$/.test(text) && Number(text) <= MAX_MACHINES ? Number(text) : undefined;

export function askToInvite(decide: Decide, isForDesktops: boolean): void {
  show(function Invite({ close }) {
    const typed = useSignal("");
    const places = useSignal("");
    const isPlacesWrong = useSignal(false);
    const issue = useSignal<Issue | undefined>(undefined);
    const run = async (): Promise<void> => {
      const [name, machines] = [typed.value.trim(), placesIn(places.value)];
      isPlacesWrong.value = isForDesktops && machines === undefined;
      if (isPlacesWrong.value) return;
      issue.value = { name, isForDesktops, ...(await decide({ action: "invite", name, machines })) };
    };
    if (issue.value !== undefined) return <Issued issue={issue.value} close={close} />;
    const title = isForDesktops ? t.inviteDesktops : t.inviteUser;
    return (
      <Form title={title} act={t.invite} busy={t.recording} run={run} close={close}>
        <Field
          label={t.name}
          note={isForDesktops ? t.desktopsNote : t.userNote}
          value={typed.value}
          onInput={(value) => {
            typed.value = value;
          }}
        />
        {isForDesktops ? (
          <Field
            label={t.places}
            note={t.placesNote}
            wrong={isPlacesWrong.value ? t.badPlaces(MAX_MACHINES) : undefined}
            inputMode="decimal"
            value={places.value}
            onInput={(value) => {
              places.value = value;
            }}
          />
        ) : null}
      </Form>
    );
  });
}

export function askToReplace(decide: Decide, { name, machines }: UserUsage): void {
  const isForDesktops = machines !== undefined;
  show(function Replace({ close }) {
    const issue = useSignal<Issue | undefined>(undefined);
    const run = async (): Promise<void> => {
      issue.value = { name, isForDesktops, ...(await decide({ action: "invite", name, machines, replace: true })) };
    };
    if (issue.value !== undefined) return <Issued issue={issue.value} close={close} />;
    return (
      <Form title={t.replaceTitle(name)} act={t.replace} busy={t.recording} run={run} close={close}>
        <p>{isForDesktops ? t.replaceDesktops : t.replaceUser}</p>
      </Form>
    );
  });
}

export function askToRevoke(decide: Decide, { name, machines }: UserUsage): void {
  show(function Revoke({ close }) {
    const run = (): Promise<void> => decide({ action: "revoke", name }).then(close);
    return (
      <Form title={t.revokeTitle(name)} act={t.revoke} busy={t.recording} run={run} close={close}>
        <p>{machines === undefined ? t.revokeUser : t.revokeDesktops}</p>
      </Form>
    );
  });
}
