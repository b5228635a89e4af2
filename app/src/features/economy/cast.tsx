import type { Address } from "@conun/sdk";
import type { Choice } from "@conun/sdk/internal/economy";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { titleOf } from "../../core/economy/vote.ts";
import { readOwnBallot } from "../../data/economy/ballot.ts";
import type { Decision } from "../../data/economy/votes.ts";
import { useQuery } from "../../data/query.ts";
import { Con } from "../../parts/amount.tsx";
import { Answer } from "../../parts/answer.tsx";
import { votes as t } from "../../text/economy/votes.ts";
import { Act } from "../../wallet/act.tsx";
import { approve } from "../../wallet/approve.tsx";
import "./votes.css";

const CHOICES = ["for", "against", "abstain"] as const satisfies readonly Choice[];

interface CastProps {
  readonly of: Decision;
  readonly address: Address;
  readonly done: () => void;
}

/** Votes on a proposal that is open, with a reason if the reader wants to give one. */
export function Cast({ of, address, done }: CastProps): JSX.Element {
  const own = useQuery(`ballot ${of.id} ${address}`, (signal) => readOwnBallot(of, address, signal));
  // A vote cannot be changed: nothing is chosen for the reader.
  const choice = useSignal<Choice | undefined>(undefined);
  const reason = useSignal("");
  const vote = (chosen: Choice, weight: bigint) =>
    approve(
      {
        title: t.castTitle(t[chosen]),
        lines: [
          [t.about, titleOf(of.description).title || t.untitled],
          [t.weight, <Con wei={weight} bare />],
        ],
        note: t.castNote,
        act: t.castAct,
      },
      async ({ client }) =>
        (await import("@conun/sdk/economy")).castVote(client, {
          id: of.id,
          choice: chosen,
          reason: reason.value.trim(),
        }),
    );
  return (
    <Answer of={own}>
      {({ weight, voted }) =>
        voted ? (
          <p>{t.voted}</p>
        ) : weight === 0n ? (
          <p>{t.noWeight}</p>
        ) : (
          <div class="cast">
            <fieldset class="choices">
              <legend>
                {t.weight} <Con wei={weight} bare />
              </legend>
              {CHOICES.map((one) => (
                <label key={one}>
                  <input
                    type="radio"
                    name="choice"
                    checked={choice.value === one}
                    onChange={() => {
                      choice.value = one;
                    }}
                  />{" "}
                  {t[one]}
                </label>
              ))}
            </fieldset>
            <div class="field">
              <label for="reason">{t.reason}</label>
              <input
                id="reason"
                value={reason.value}
                onInput={(event) => {
                  reason.value = event.currentTarget.value;
                }}
              />
            </div>
            <Act
              label={t.castAct}
              disabled={choice.value === undefined}
              run={async () => choice.value && vote(choice.value, weight)}
              done={() => {
                own.reload();
                done();
              }}
            />
          </div>
        )
      }
    </Answer>
  );
}
