import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import { duration } from "../../core/format.ts";
import type { Deposit as DepositOf, Machine } from "../../core/holdings.ts";
import { Account } from "../../parts/account.tsx";
import { Con } from "../../parts/amount.tsx";
import { Section } from "../../parts/page.tsx";
import { language } from "../../text/language.ts";
import { meWords as t } from "../../text/me.ts";
import { account, signer } from "../../wallet/account.ts";
import { Act } from "../../wallet/act.tsx";
import { approve } from "../../wallet/approve.tsx";
import { askAmount } from "../../wallet/ask-amount.tsx";
import { Exact } from "../../wallet/exact.tsx";

/** The registry counts in millionths of a CON: what is beyond them stays where it is. */
async function inUnits(wei: bigint): Promise<bigint> {
  const { UNIT } = await import("@conun/sdk");
  return wei - (wei % UNIT);
}

async function putIn(wait: number): Promise<void> {
  const conun = await signer();
  const most = await inUnits(await conun.balance());
  const amount = await inUnits(await askAmount({ title: t.putIn, lead: t.putInLead, most }));
  const lines = [
    [t.vouch, <Exact amount={amount} />],
    [t.comesBack, t.within(duration(wait, language.value))],
    [t.risk, t.riskNote],
  ] as const;
  const note = account.value?.kind === "browser" ? t.putInTwice : t.putInLead;
  await approve({ title: t.vouch, lines, note, act: t.putIn }, async ({ client }) =>
    (await import("@conun/sdk")).approveAndStake(client, { amount }),
  );
}

async function takeOut(wait: number): Promise<void> {
  const { client, address: owner = "0x" } = await signer();
  const sdk = await import("@conun/sdk");
  const most = sdk.fromUnits((await sdk.getAccount(client, { owner })).free);
  const amount = await inUnits(await askAmount({ title: t.takeOut, lead: t.takeOutLead, most }));
  const lines = [
    [t.youGet, <Exact amount={amount} />],
    [t.arrives, t.in(duration(wait, language.value))],
  ] as const;
  await approve({ title: t.takeOut, lines, note: t.takeOutLead, act: t.takeOut }, async (conun) =>
    sdk.unbond(conun.client, { units: sdk.toUnits(amount) }),
  );
}

async function stop({ id, operator, amount }: Machine): Promise<void> {
  const lines = [
    [t.machine, <Account address={operator} />],
    [t.amount, <Exact amount={amount} />],
  ] as const;
  await approve({ title: t.stopTitle, lines, note: t.stopNote, act: t.stop }, async ({ client }) => {
    const { allotmentId, revoke } = await import("@conun/sdk");
    return revoke(client, { allotmentId: allotmentId(id) });
  });
}

/** CON that vouches for somebody's computers: how much, which of them work with it, in and out. */
export function Deposit({ of, reload }: { readonly of: DepositOf; readonly reload: () => void }): JSX.Element {
  const { whole, given, machines, wait } = of;
  return (
    <Section title={t.vouch} note={t.vouchLead}>
      {given === 0n ? null : (
        <p>
          <Con wei={given} bare /> {t.inUse}
        </p>
      )}
      {whole === given ? null : (
        <p>
          <Con wei={whole - given} bare /> {t.notInUse}
        </p>
      )}
      {machines.length === 0 ? null : (
        <table class="table">
          <thead>
            <tr>
              <th scope="col">{t.machine}</th>
              <th scope="col" class="figure">
                {t.amount}
              </th>
              <th scope="col" class="figure">
                {t.working}
              </th>
              <th scope="col">
                <span class="unseen">{t.stop}</span>
              </th>
            </tr>
          </thead>
          <tbody>
            {machines.map((machine) => (
              <tr key={machine.id}>
                <td data-name={t.machine}>
                  <Account address={machine.operator} />
                </td>
                <td data-name={t.amount} class="figure">
                  <Con wei={machine.amount} bare />
                </td>
                <td data-name={t.working} class="figure">
                  <Con wei={machine.held} bare />
                </td>
                <td class="figure">
                  <Act kind="plain" label={t.stop} run={() => stop(machine)} done={reload} />
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      <p class="actions">
        <Act kind="button quiet small" label={t.putIn} run={() => putIn(wait)} done={reload} />
        {whole > given ? (
          <Act kind="button quiet small" label={t.takeOut} run={() => takeOut(wait)} done={reload} />
        ) : null}
        <a class="button quiet small" href={href("/earn")}>
          {t.earnLink}
        </a>
      </p>
    </Section>
  );
}
