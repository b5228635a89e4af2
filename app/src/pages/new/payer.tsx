import type { Address, Hex } from "@conun/sdk";
import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import { aboutOf } from "../../core/economy/research.ts";
import { readMember } from "../../data/economy/project.ts";
import { readProject } from "../../data/economy/research.ts";
import { network } from "../../data/network.ts";
import { useQuery } from "../../data/query.ts";
import { Con } from "../../parts/amount.tsx";
import { Answer } from "../../parts/answer.tsx";
import { newWords as t } from "../../text/new.ts";
import { account } from "../../wallet/account.ts";
import type { Desk } from "./desk.ts";

/** The research project that pays, and what is in its way. */
function Project({ id }: { readonly id: Hex }): JSX.Element {
  const address = account.value?.address;
  const payer = useQuery(`payer ${id} ${address}`, async (signal) => {
    const isMember = address === undefined || (await readMember(id, address as Address, signal));
    return { ...(await readProject(id, signal)), isMember };
  });
  return (
    <Answer of={payer} lines={2}>
      {({ about, active, funds, isMember }) => (
        <>
          <p>
            <strong>{t.payer(aboutOf(about).name)}</strong> {t.payerNote} <Con wei={funds} />
          </p>
          {active ? null : <p>{t.payerStopped}</p>}
          {isMember ? null : <p>{t.payerStranger}</p>}
        </>
      )}
    </Answer>
  );
}

/** Who pays, where that is not the reader; else the way to research projects, where there are any. */
export function PayerPart({ desk }: { readonly desk: Desk }): JSX.Element | null {
  const id = desk.draft.value?.project;
  if (id === undefined) {
    return network().deployment.research === undefined ? null : (
      <p class="note">
        {t.forResearch} <a href={href("/economy/research")}>{t.forResearchLink}</a>
      </p>
    );
  }
  return (
    <div class="notice stale">
      <Project id={id as Hex} />
      <button type="button" class="button quiet small" onClick={() => desk.change({ project: undefined })}>
        {t.payMyself}
      </button>
    </div>
  );
}
