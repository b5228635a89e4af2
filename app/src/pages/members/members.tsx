import { marginOf } from "@conun/sdk/members";
import type { JSX } from "preact";
import { stateOf } from "../../core/members/state.ts";
import { rosterOf, sightingsOf } from "../../data/members.ts";
import { network } from "../../data/network.ts";
import { useQuery } from "../../data/query.ts";
import { Empty } from "../../parts/answer.tsx";
import { Page } from "../../parts/page.tsx";
import { common } from "../../text/common.ts";
import { memberWords as t } from "../../text/members.ts";
import { WorldMap } from "./map.tsx";
import type { Row } from "./row.ts";
import { MemberTable } from "./table.tsx";
import "./members.css";

const PACE = { every: 5_000 } as const;

/** How many may still fail. */
function Margin({ rows }: { readonly rows: readonly Row[] }): JSX.Element {
  const { members, working, needed, mayStop } = marginOf(rows.map(({ seen }) => seen));
  const verdict = working < needed ? t.tooFew : mayStop === 0 ? t.noneMayFail : t.mayFail(mayStop);
  return (
    <p class="member-margin" role="status">
      {rows.some(({ state }) => state === "asking") ? (
        `${t.asking} …`
      ) : (
        <>
          {t.atWork(working, members, needed)} <strong>{verdict}</strong>
        </>
      )}
    </p>
  );
}

function Survey(): JSX.Element {
  const chosen = network();
  // Two questions: how members are is wanted most while the chain does not answer.
  const roster = useQuery("members", () => rosterOf(chosen), PACE).known.value.data;
  const members = roster?.members ?? chosen.members ?? [];
  const key = `status ${members.map(({ url, account }) => url + account)}`;
  const sightings = useQuery(key, (signal) => sightingsOf(members, signal), PACE).known.value.data;
  const rows = members.map((member): Row => {
    const seen = sightings?.get(member.url);
    return {
      ...member,
      seen,
      state: sightings === undefined ? "asking" : stateOf(seen),
      isUsed: seen !== undefined && roster?.used.includes(member.url) === true,
      isContradicted: roster?.contradicted.includes(member.url) === true,
    };
  });
  return (
    <>
      <Margin rows={rows} />
      <WorldMap rows={rows} />
      <MemberTable rows={rows} />
    </>
  );
}

/** Who keeps a network of one's own, where, and how each one is. */
export default function Members(): JSX.Element {
  const hasMembers = network().members !== undefined;
  return (
    <Page title={common.members} lead={hasMembers ? t.lead : undefined}>
      {hasMembers ? <Survey /> : <Empty>{t.none}</Empty>}
    </Page>
  );
}
