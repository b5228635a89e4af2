import { type Address, addPoolMember, removePoolMember, sameAddress } from "@conun/sdk";
import type { PoolWorker } from "@conun/sdk/internal";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import { isAddress } from "../../core/events/filter.ts";
import { shortHex } from "../../core/format.ts";
import type { PageParameters } from "../../core/match.ts";
import { nameOf } from "../../data/network.ts";
import { type PoolDetails, poolNumber, readPool } from "../../data/pools.ts";
import { useQuery } from "../../data/query.ts";
import { held, Text } from "../../features/economy/inputs.tsx";
import { Account } from "../../parts/account.tsx";
import { again } from "../../parts/again.ts";
import { Answer, Empty } from "../../parts/answer.tsx";
import { Facts, Page, Section } from "../../parts/page.tsx";
import { common } from "../../text/common.ts";
import { poolWords as t } from "../../text/pools.ts";
import { account } from "../../wallet/account.ts";
import { Act } from "../../wallet/act.tsx";
import { approve } from "../../wallet/approve.tsx";

const EVERY_MS = 30_000;

interface PoolProps {
  readonly pool: PoolDetails;
  /** Called after a change was sent. */
  readonly done: () => void;
}

const gib = (bytes: number): string => String(Number((bytes / 2 ** 30).toFixed(1)));

function capabilitiesOf({ profile: { publicKey, containers } }: PoolWorker): string {
  return [
    containers === undefined
      ? t.noContainers
      : t.containers(containers.platform, containers.threads, gib(containers.memory)),
    ...(containers?.gpus ?? []).map(({ model, memory }) => `GPU: ${model}, ${gib(memory)} GiB`),
    ...(containers?.mounts ?? []).map((name) => `/mnt/${name}`),
    ...(publicKey === undefined ? [] : [t.privateJobs]),
  ].join(" · ");
}

const linesOf = ({ id, name }: PoolDetails, owner: Address) =>
  [
    [t.pool, `${id} (${name})`],
    [t.owner, <Account key="owner" address={owner} />],
  ] as const;

function MemberRow({ pool, owner, done }: PoolProps & { readonly owner: Address }): JSX.Element {
  const workers = pool.workers.filter((worker) => worker.owner === owner);
  const mayRemove = [pool.manager, owner].some((one) => sameAddress(one, account.value?.address));
  const remove = () =>
    approve({ title: t.remove, lines: linesOf(pool, owner), note: t.removeNote, act: t.remove }, ({ client }) =>
      removePoolMember(client, { pool: pool.id, owner }),
    );
  return (
    <tr>
      <td data-name={t.owner}>
        <span>
          <Account address={owner} />{" "}
          {mayRemove ? <Act kind="plain" label={t.remove} run={remove} done={done} /> : null}
        </span>
      </td>
      <td data-name={common.workers}>
        <div>
          {workers.length === 0 ? t.noWorkers : null}
          {workers.map((worker) => (
            <div key={worker.operator}>
              <code title={worker.operator}>{nameOf(worker.operator) ?? shortHex(worker.operator)}</code>{" "}
              {capabilitiesOf(worker)}
            </div>
          ))}
        </div>
      </td>
    </tr>
  );
}

function AddMember({ pool, done }: PoolProps): JSX.Element {
  const typed = useSignal("");
  const owner = typed.value.trim() as Address;
  const isValid = isAddress(owner);
  const add = async (): Promise<void> => {
    await approve({ title: t.add, lines: linesOf(pool, owner), act: t.add }, ({ client }) =>
      addPoolMember(client, { pool: pool.id, owner }),
    );
    typed.value = "";
  };
  return (
    <div class="form">
      <Text label={t.ownerAddress} note={typed.value === "" || isValid ? t.addNote : t.wrongAddress} {...held(typed)} />
      <Act label={t.add} disabled={!isValid} run={add} done={done} />
    </div>
  );
}

function Details({ pool, done }: PoolProps): JSX.Element {
  return (
    <>
      <Facts
        of={[
          [t.name, pool.name],
          [t.manager, <Account key="manager" address={pool.manager} />],
        ]}
      />
      <Section title={t.members} note={t.profilesNote}>
        {pool.members.length === 0 ? (
          <Empty>{t.noMembers}</Empty>
        ) : (
          <table class="table">
            <thead>
              <tr>
                <th>{t.owner}</th>
                <th>{common.workers}</th>
              </tr>
            </thead>
            <tbody>
              {pool.members.map((owner) => (
                <MemberRow key={owner} pool={pool} owner={owner} done={done} />
              ))}
            </tbody>
          </table>
        )}
      </Section>
      {sameAddress(pool.manager, account.value?.address) ? (
        <Section title={t.add}>
          <AddMember pool={pool} done={done} />
        </Section>
      ) : null}
    </>
  );
}

/** One pool: its members and their workers. Its manager adds and removes members here. */
export default function PoolPage({ of }: { readonly of: PageParameters }): JSX.Element {
  const id = poolNumber(of.id);
  const query = useQuery(`pool ${id}`, async (signal) => (id === undefined ? null : readPool(id, signal)), {
    every: EVERY_MS,
  });
  const all = (
    <a class="button quiet" href={href("/pools")}>
      {t.all}
    </a>
  );
  return (
    <Page title={id === undefined ? t.pool : t.numbered(id)} lead={t.lead} actions={all}>
      <Answer of={query} lines={6}>
        {(pool) =>
          pool === null ? <Empty>{t.unknown}</Empty> : <Details pool={pool} done={() => again(query.reload)} />
        }
      </Answer>
    </Page>
  );
}
