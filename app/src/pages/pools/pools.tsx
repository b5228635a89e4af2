import { createPool, isPoolName } from "@conun/sdk";
import type { Pool } from "@conun/sdk/internal";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { href, place } from "../../browser/place.ts";
import { POOLS_PER_PAGE, poolNumber, readPools } from "../../data/pools.ts";
import { useQuery } from "../../data/query.ts";
import { held, Text } from "../../features/economy/inputs.tsx";
import { Account } from "../../parts/account.tsx";
import { again } from "../../parts/again.ts";
import { Answer, Empty } from "../../parts/answer.tsx";
import { Page, Section } from "../../parts/page.tsx";
import { poolWords as t } from "../../text/pools.ts";
import { Act } from "../../wallet/act.tsx";
import { approve } from "../../wallet/approve.tsx";

const EVERY_MS = 30_000;

function PoolTable({ pools }: { readonly pools: readonly Pool[] }): JSX.Element {
  return (
    <table class="table">
      <thead>
        <tr>
          <th>{t.pool}</th>
          <th>{t.name}</th>
          <th>{t.manager}</th>
          <th class="figure">{t.members}</th>
        </tr>
      </thead>
      <tbody>
        {pools.map(({ id, name, manager, memberCount }) => (
          <tr key={id}>
            <td data-name={t.pool}>
              <a href={href(`/pools/${id}`)}>{t.numbered(id)}</a>
            </td>
            <td data-name={t.name}>{name}</td>
            <td data-name={t.manager}>
              <Account address={manager} />
            </td>
            <td data-name={t.members} class="figure">
              {memberCount}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function CreatePool({ done }: { readonly done: () => void }): JSX.Element {
  const typed = useSignal("");
  const name = typed.value.trim();
  const create = async (): Promise<void> => {
    await approve({ title: t.create, lines: [[t.name, name]], act: t.create }, ({ client }) =>
      createPool(client, { name }),
    );
    typed.value = "";
  };
  return (
    <div class="form">
      <Text label={t.name} note={t.nameRule} {...held(typed)} />
      <Act label={t.create} disabled={!isPoolName(name)} run={create} done={done} />
    </div>
  );
}

/** The market's worker pools, and a form to create one. */
export default function Pools(): JSX.Element {
  const from = poolNumber(place.value.query.get("from")) ?? 1;
  const query = useQuery(`pools ${from}`, (signal) => readPools(from, signal), { every: EVERY_MS });
  return (
    <Page title={t.title} lead={t.lead}>
      <Answer of={query} lines={6}>
        {(pools) =>
          pools === null ? (
            <Empty>{t.unsupported}</Empty>
          ) : (
            <>
              <Section title={t.all} note={t.namesRepeat}>
                {pools.length === 0 ? <Empty>{t.none}</Empty> : <PoolTable pools={pools} />}
                {pools.length < POOLS_PER_PAGE ? null : (
                  <a href={href("/pools", { from: String(from + POOLS_PER_PAGE) })}>{t.more}</a>
                )}
              </Section>
              <Section title={t.create}>
                <CreatePool done={() => again(query.reload)} />
              </Section>
            </>
          )
        }
      </Answer>
    </Page>
  );
}
