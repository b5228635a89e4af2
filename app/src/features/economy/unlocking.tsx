import type { Address } from "@conun/sdk";
import type { Vault } from "@conun/sdk/economy";
import type { JSX } from "preact";
import { curveOf, type Locked } from "../../core/economy/unlocking.ts";
import { day, relativeTime, shortCon } from "../../core/format.ts";
import { type Unlocking as Known, readUnlocking } from "../../data/economy/mine.ts";
import { network } from "../../data/network.ts";
import { now as clock } from "../../data/now.ts";
import { useQuery } from "../../data/query.ts";
import { Con } from "../../parts/amount.tsx";
import { Answer } from "../../parts/answer.tsx";
import { Section } from "../../parts/page.tsx";
import { economy } from "../../text/economy/economy.ts";
import { mine as t } from "../../text/economy/mine.ts";
import { language } from "../../text/language.ts";
import { Act } from "../../wallet/act.tsx";
import { approve } from "../../wallet/approve.tsx";
import { Purchase } from "./purchase.tsx";
import "./unlocking.css";

const EVERY_MS = 60_000;

/** A section about locked CON that comes to an account, and what it bought in the sale; nothing where there is neither. */
export function Unlocking({ address }: { readonly address: Address }): JSX.Element | null {
  const { vaults, sale } = network().deployment;
  const has = vaults !== undefined || sale !== undefined;
  const unlocking = useQuery(has ? `unlocking ${address}` : undefined, (signal) => readUnlocking(address, signal), {
    every: EVERY_MS,
  });
  if (!has) return null;
  // As long as it is not known whether there is anything, nobody waits for it.
  if (unlocking.known.value.data === undefined) return null;
  return <Answer of={unlocking}>{(known) => <Shown of={known} reload={unlocking.reload} />}</Answer>;
}

function lockedOf({ vaults, sale, purchase, vestedAt, awaitsSale }: Known): readonly Locked[] {
  const own = (awaitsSale ? [] : vaults).map((vault) => ({
    total: vault.total,
    at: (time: number) => vestedAt(vault, time),
    end: vault.end,
  }));
  if (sale === undefined || purchase === undefined || purchase.con === 0n || sale.status === "failed") return own;
  const { con } = purchase;
  const { claimableFrom } = sale;
  return [...own, { total: con, at: (time) => (time < claimableFrom ? 0n : con), end: claimableFrom }];
}

function Shown({ of, reload }: { readonly of: Known; readonly reload: () => void }): JSX.Element | null {
  const { vaults, sale, purchase, now } = of;
  const locked = lockedOf(of);
  const hasBought = purchase !== undefined && (purchase.con > 0n || purchase.paid.length > 0);
  if (vaults.length === 0 && !hasBought) return null;
  const sum = (time: number): bigint => locked.reduce((all, one) => all + one.at(time), 0n);
  const all = locked.reduce((whole, { total }) => whole + total, 0n);
  const end = Math.max(now, ...locked.map((one) => one.end));
  const con = (wei: bigint): string => `${shortCon(wei, language.value)} CON`;
  return (
    <Section title={t.title}>
      {all === 0n ? null : (
        <>
          <svg
            class="unlocking"
            viewBox="0 0 1 1"
            preserveAspectRatio="none"
            role="img"
            aria-label={t.picture(con(sum(now)), con(all))}
          >
            <path d={curveOf(locked, now)} />
          </svg>
          <p class="unlocking-ends" aria-hidden="true">
            <span>{economy.today}</span>
            <span>{day(end, language.value)}</span>
          </p>
        </>
      )}
      <ul class="allocations">
        {vaults.map((vault) => (
          <Allocation key={vault.name} of={vault} awaitsSale={of.awaitsSale} reload={reload} />
        ))}
      </ul>
      {sale !== undefined && purchase !== undefined && hasBought ? (
        <>
          <h3>{t.bought}</h3>
          <Purchase of={{ sale, now }} purchase={purchase} reload={reload} />
        </>
      ) : null}
    </Section>
  );
}

interface AllocationProps {
  readonly of: Vault;
  readonly awaitsSale: boolean;
  readonly reload: () => void;
}

function Allocation({ of, awaitsSale, reload }: AllocationProps): JSX.Element {
  const { name, total, released, releasable, first, end, steps } = of;
  const on = (time: number): string => day(time, language.value);
  const amount = `${shortCon(releasable, language.value)} CON`;
  const release = () =>
    approve(
      {
        title: t.releaseTitle(amount),
        lines: [[t.amount, <Con key="amount" wei={releasable} />]],
        note: t.releaseNote,
        act: t.release,
      },
      async ({ client }) => (await import("@conun/sdk/economy")).releaseVault(client, { name }),
    );
  return (
    <li>
      <b>{economy[name]}</b> <Con wei={total - released} bare />
      {awaitsSale ? (
        <small>{economy.awaitsSale}</small>
      ) : (
        <small>
          {steps === 0 ? economy.evenly(on(first), on(end)) : economy.inSteps(steps, on(first), on(end))}
          {first > clock.value ? ` · ${relativeTime(first, clock.value, language.value)}` : null}
        </small>
      )}
      {releasable === 0n ? null : (
        <p>
          <Con wei={releasable} bare /> {t.unlocked}{" "}
          <Act kind="button quiet small" label={t.release} run={release} done={reload} />
        </p>
      )}
    </li>
  );
}
