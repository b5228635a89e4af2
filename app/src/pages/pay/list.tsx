import type { Address } from "@conun/sdk";
import type { ListRow } from "@conun/sdk/internal/pay";
import { getPayToken, type PayList, PayLists, type PayToken, parseListCode } from "@conun/sdk/pay";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { fullTime } from "../../core/format.ts";
import { chainClient } from "../../data/client.ts";
import { network } from "../../data/network.ts";
import { useQuery } from "../../data/query.ts";
import { usualHub } from "../../features/pay/hub.tsx";
import { Lines } from "../../features/pay/lines.tsx";
import { Money } from "../../features/pay/money.tsx";
import { inPayWords, Problem, said } from "../../features/pay/task.tsx";
import { Account } from "../../parts/account.tsx";
import { Answer } from "../../parts/answer.tsx";
import { language } from "../../text/language.ts";
import { listWords as t } from "../../text/pay/list.ts";
import { payWords } from "../../text/pay/shared.ts";
import { account, signer } from "../../wallet/account.ts";
import { Act } from "../../wallet/act.tsx";
import { approve } from "../../wallet/approve.tsx";
import "../../features/pay/pay.css";
import "./pay.css";

type Named = ReturnType<typeof parseListCode>;

async function readRows({ id, index }: Named, reader: Address | undefined, signal: AbortSignal) {
  const client = await chainClient();
  const list = await new PayLists(client, { storage: network().storage }).open(id, { signal });
  const own = async () => (reader === undefined ? [] : list.rowsOf(reader, { signal }));
  const rows = index === undefined ? await own() : [await list.row(index, { signal })];
  return {
    list,
    rows,
    token: await getPayToken(client, list.terms.token, { signal }),
    ...(await list.status({ signal })),
  };
}

interface RowProps {
  readonly list: PayList;
  readonly row: ListRow;
  readonly token: PayToken;
  readonly state: "claimed" | "due" | "gone";
  readonly reload: () => void;
}

function Row({ list, row, token, state, reload }: RowProps): JSX.Element {
  const message = useSignal<string | undefined>(undefined);
  const hub = usualHub();
  const money = <Money amount={row.amount} token={token} />;
  const to = [t.to, <Account address={row.to} />] as const;
  const read = async (): Promise<void> => {
    message.value = await inPayWords(list.message(row.index, { reader: (await signer()).client }));
  };
  const claim = (): Promise<void> =>
    approve({ title: t.claimMyself, lines: [[payWords.amount, money], to], act: t.claim }, async ({ client }) => {
      const own = await new PayLists(client, { storage: network().storage }).open(list.id);
      await inPayWords(own.claim([row.index]));
    });
  return (
    <>
      <p class="pay-sum">{money}</p>
      <Lines of={[[t.from, <Account address={list.terms.payer} />], to]} />
      {message.value === undefined ? null : <blockquote class="letter">{message.value}</blockquote>}
      {row.hasMessage && message.value === undefined ? (
        <Act kind="button quiet" label={t.readMessage} run={read} />
      ) : null}
      <p role="status">{state === "due" ? t.due(fullTime(list.terms.until, language.value)) : t[state]}</p>
      {state === "due" && hub !== undefined ? (
        <Act label={t.claim} run={() => inPayWords(list.relay(row.index, hub))} done={reload} />
      ) : null}
      {state === "due" ? (
        <Act kind={hub === undefined ? "button" : "plain"} label={t.claimMyself} run={claim} done={reload} />
      ) : null}
    </>
  );
}

function Rows({ named }: { readonly named: Named }): JSX.Element {
  const reader = account.value?.address;
  const found = useQuery(`list ${named.id} ${named.index ?? reader}`, (signal) =>
    inPayWords(readRows(named, reader, signal)),
  );
  return (
    <>
      <h2>{t.title}</h2>
      <Answer of={found}>
        {({ list, rows, token, claimed, left }) => (
          <>
            {rows.map((row) => {
              const state = claimed[row.index] ? "claimed" : left > 0n ? "due" : "gone";
              return <Row key={row.index} {...{ list, row, token, state }} reload={found.reload} />;
            })}
            {rows.length > 0 ? null : reader === undefined ? <Act label={t.findMine} run={signer} /> : <p>{t.noRow}</p>}
          </>
        )}
      </Answer>
    </>
  );
}

/** The row that a list's link names, or else those of the reader's account. */
export function ListRows({ code }: { readonly code: string }): JSX.Element {
  try {
    return <Rows named={parseListCode(code)} />;
  } catch {
    return <Problem error={said(t.noCode)} />;
  }
}
