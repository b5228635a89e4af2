import type { Address } from "@conun/sdk";
import type { JSX } from "preact";
import { type Voting as Known, readVoting } from "../../data/economy/mine.ts";
import { network } from "../../data/network.ts";
import { useQuery } from "../../data/query.ts";
import { Account } from "../../parts/account.tsx";
import { Con } from "../../parts/amount.tsx";
import { Answer } from "../../parts/answer.tsx";
import { votes as t } from "../../text/economy/votes.ts";
import { Act } from "../../wallet/act.tsx";
import { approve } from "../../wallet/approve.tsx";
import "./votes.css";

const EVERY_MS = 30_000;

/** What an account can vote with: held, staked, bought, delegated; and a click that lets its own CON vote. */
export function Voting({ address }: { readonly address: Address }): JSX.Element | null {
  const has = network().deployment.votes !== undefined;
  const voting = useQuery(has ? `voting ${address}` : undefined, (signal) => readVoting(address, signal), {
    every: EVERY_MS,
  });
  if (!has) return null;
  return <Answer of={voting}>{(known) => <Shown of={known} address={address} reload={voting.reload} />}</Answer>;
}

interface ShownProps {
  readonly of: Known;
  readonly address: Address;
  readonly reload: () => void;
}

function Shown({ of: { total, held, staked, bought, delegate }, address, reload }: ShownProps): JSX.Element {
  const self = delegate?.toLowerCase() === address.toLowerCase();
  const enable = () =>
    approve(
      {
        title: t.enableTitle,
        lines: [[t.votingCon, <Con wei={held + bought} bare />]],
        note: t.enableNote,
        act: t.enable,
      },
      async ({ client }) => (await import("@conun/sdk/economy")).delegate(client),
    );
  return (
    <div class="voting">
      <dl class="facts">
        <div>
          <dt>{t.canVote}</dt>
          <dd>
            <Con wei={total} bare />
          </dd>
        </div>
        <div>
          <dt>{t.held}</dt>
          <dd>
            <Con wei={held} bare />
          </dd>
          <dd class="aside">
            {self ? (
              t.toSelf
            ) : delegate === undefined ? (
              t.toNobody
            ) : (
              <>
                {t.toOther} <Account address={delegate} />
              </>
            )}
          </dd>
        </div>
        <div>
          <dt>{t.staked}</dt>
          <dd>
            <Con wei={staked} bare />
          </dd>
          <dd class="aside">{t.stakedNote}</dd>
        </div>
        {bought === 0n ? null : (
          <div>
            <dt>{t.bought}</dt>
            <dd>
              <Con wei={bought} bare />
            </dd>
            <dd class="aside">{t.boughtNote}</dd>
          </div>
        )}
      </dl>
      {self || held + bought === 0n ? null : (
        <p class="actions">
          <Act label={delegate === undefined ? t.enable : t.takeBack} run={enable} done={reload} />
        </p>
      )}
    </div>
  );
}
