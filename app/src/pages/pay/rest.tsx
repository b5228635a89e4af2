import { type Channel, findPurses, getPayToken, HubAccount, type Purse, withdrawPurse } from "@conun/sdk/pay";
import type { JSX } from "preact";
import { fullTime, shortHex } from "../../core/format.ts";
import { askHub } from "../../features/pay/hub.tsx";
import { Lines } from "../../features/pay/lines.tsx";
import { Money, moneyText } from "../../features/pay/money.tsx";
import { inPayWords } from "../../features/pay/task.tsx";
import { Account } from "../../parts/account.tsx";
import { common } from "../../text/common.ts";
import { language } from "../../text/language.ts";
import { purseWords as t } from "../../text/pay/purse.ts";
import { payWords } from "../../text/pay/shared.ts";
import { signer } from "../../wallet/account.ts";
import { Act } from "../../wallet/act.tsx";
import { approve } from "../../wallet/approve.tsx";
import { Form } from "../../wallet/form.tsx";
import { ask, HEADING, type ModalProps } from "../../wallet/modal.tsx";
import { tell } from "../../wallet/told.tsx";
import "../../features/pay/pay.css";

/** Has the hub give a purse's rest back. Throws Closed. */
export const closePurse = (purse: Purse, balance: bigint): Promise<undefined> =>
  ask(function Close({ answer, close }: ModalProps<undefined>): JSX.Element {
    const run = async (): Promise<void> => {
      tell(t.returned(moneyText(await inPayWords(purse.close()), purse.token)));
      answer(undefined);
    };
    return (
      <Form title={t.restBack} act={t.closePurse} busy={payWords.waitingForChain} run={run} close={close}>
        <Lines
          of={[
            [payWords.amount, <Money amount={balance} token={purse.token} />],
            [t.toWallet, <Account address={purse.channel.payer} />],
          ]}
        />
        <p class="note">{t.closeNote}</p>
      </Form>
    );
  });

/** Begins or ends taking a rest back by the chain alone. @param purse Where it is this browser's. */
export async function withdraw(channel: Channel, purse?: Purse): Promise<void> {
  const lines = [[t.toWallet, <Account address={channel.payer} />]] as const;
  const { readyAt } = await approve(
    { title: t.withoutHub, lines, note: t.withdrawNote, act: payWords.next },
    ({ client }) => inPayWords(purse?.withdraw(client) ?? withdrawPurse(client, channel)),
  );
  if (readyAt !== undefined) tell(t.comeBack(fullTime(readyAt, language.value)));
}

interface Found {
  readonly id: string;
  readonly channel: Channel;
  readonly rest: bigint;
  readonly readyAt?: number | undefined;
  /** Gives it back. */
  readonly end: () => Promise<unknown>;
}

async function showFound(found: readonly Found[], own: readonly string[]): Promise<void> {
  const { client } = await signer();
  const rows = await Promise.all(
    found.map(async (one) => ({ ...one, token: await getPayToken(client, one.channel.token) })),
  );
  await ask(({ close }: ModalProps<never>) => (
    <>
      <h2 id={HEADING}>{t.yourPurses}</h2>
      {rows.length === 0 ? <p>{t.noneFound}</p> : null}
      <ul class="pay-rows">
        {rows.map(({ id, rest, token, readyAt, end }) => (
          <li key={id}>
            <span>
              {own.includes(id) ? t.thisDevice : `${t.purse} ${shortHex(id)}`} <Money amount={rest} token={token} />{" "}
              {readyAt === undefined ? null : <small>{t.comeBack(fullTime(readyAt, language.value))}</small>}
            </span>
            <div>
              <Act kind="plain" label={t.restBack} run={end} done={close} />
            </div>
          </li>
        ))}
      </ul>
      <button type="button" class="button quiet" onClick={close}>
        {common.close}
      </button>
    </>
  ));
}

/** The wallet's purses at a hub, which stops them at once. @param own Ids of this browser's. */
export async function findAtHub(own: readonly string[]): Promise<void> {
  const [offer] = await askHub();
  const { client } = await signer();
  const account = await inPayWords(HubAccount.open(client, { hub: offer?.url ?? "" }));
  const { purses } = await inPayWords(account.list());
  const found = purses
    .filter(({ closed, rest }) => !closed || rest > 0n)
    .map((one) => {
      const end = async (): Promise<void> => {
        const token = await getPayToken(client, one.channel.token);
        tell(t.returned(moneyText(await inPayWords(account.closePurse(one.id)), token)));
      };
      return { ...one, end };
    });
  await showFound(found, own);
}

/** The same where no hub answers. */
export async function findOnChain(own: readonly string[]): Promise<void> {
  const found = await findPurses((await signer()).client);
  await showFound(
    found.map((one) => ({ ...one, end: () => withdraw(one.channel) })),
    own,
  );
}
