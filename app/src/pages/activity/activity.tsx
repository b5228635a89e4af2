import type { JSX } from "preact";
import { place } from "../../browser/place.ts";
import { filterOf } from "../../core/events/filter.ts";
import { Page } from "../../parts/page.tsx";
import { activityWords as t } from "../../text/activity.ts";
import { common } from "../../text/common.ts";
import { Export } from "./export.tsx";
import { Feed } from "./feed.tsx";
import { Filter } from "./filter.tsx";
import { Kinds } from "./kinds.tsx";
import "./activity.css";

/** Everything that happened on the network, the newest first. What is shown stands in the page's address. */
export default function Activity(): JSX.Element {
  const filter = filterOf(place.value.query);
  return (
    <Page title={common.activity} lead={t.lead} actions={<Export filter={filter} />}>
      <Kinds filter={filter} />
      <Filter />
      <Feed key={JSON.stringify(filter)} filter={filter} />
    </Page>
  );
}
