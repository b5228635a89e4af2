import type { UserUsage } from "@conun/sdk/internal";
import type { JSX } from "preact";
import type { Administration } from "../../data/administration.ts";
import { Section } from "../../parts/page.tsx";
import { administrationWords as t } from "../../text/administration.ts";
import { statusWords } from "../../text/status.ts";
import { askToInvite, askToReplace, askToRevoke } from "./invitation-dialogs.tsx";

export function InviteButtons({ decide }: Pick<Administration, "decide">): JSX.Element {
  return (
    <>
      <button type="button" class="button quiet small" onClick={() => askToInvite(decide, false)}>
        {t.inviteUser}
      </button>
      <button type="button" class="button quiet small" onClick={() => askToInvite(decide, true)}>
        {t.inviteDesktops}
      </button>
    </>
  );
}

function kindOf(user: UserUsage, joined: number): string {
  if (user.isAdministrator) return t.administrator;
  if (user.machines !== undefined) return t.desktops(joined, user.machines);
  return user.stake === null ? t.user : t.worker;
}

function Row({ user, machines, decide }: { readonly user: UserUsage } & Omit<Administration, "users">): JSX.Element {
  const { name, state, expires, isAdministrator } = user;
  const button = (action: string, ask: typeof askToRevoke): JSX.Element => (
    <button type="button" class="button quiet small" aria-label={t.on(action, name)} onClick={() => ask(decide, user)}>
      {action}
    </button>
  );
  return (
    <tr>
      <td class="row-name">
        {name}
        {state === "expired" ? <small>{statusWords.expired}</small> : null}
      </td>
      <td data-name={t.kind}>{kindOf(user, machines.filter((machine) => machine.user === name).length)}</td>
      {/* An invitation until a date ends at the following midnight. */}
      <td data-name={t.expires}>
        {expires === null ? t.never : new Date(Date.parse(expires) - 1).toISOString().slice(0, 10)}
      </td>
      <td class="row-actions">
        {isAdministrator ? null : (
          <div>
            {button(t.replace, askToReplace)}
            {button(t.revoke, askToRevoke)}
          </div>
        )}
      </td>
    </tr>
  );
}

/** All invitations that are not revoked. */
export function Invitations({ users, ...rest }: Administration): JSX.Element {
  const rows = users.filter(({ state }) => state !== "revoked").sort((a, b) => a.name.localeCompare(b.name));
  return (
    <Section title={t.invitations}>
      <table class="table" aria-label={t.invitations}>
        <thead>
          <tr>
            {[t.name, t.kind, t.expires].map((column) => (
              <th key={column}>{column}</th>
            ))}
            <th class="figure">{t.actions}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((user) => (
            <Row key={user.name} user={user} {...rest} />
          ))}
        </tbody>
      </table>
      <p class="note usage-notes">
        <small>
          {t.invitationsNote} <code>conun network quota NAME</code>
        </small>
      </p>
    </Section>
  );
}
