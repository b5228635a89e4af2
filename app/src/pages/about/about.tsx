import type { JSX } from "preact";
import { version } from "../../../package.json";
import { href } from "../../browser/place.ts";
import { useQuery } from "../../data/query.ts";
import { readRules } from "../../data/rules.ts";
import { Answer } from "../../parts/answer.tsx";
import { Page } from "../../parts/page.tsx";
import { aboutWords as t } from "../../text/about.ts";
import "./about.css";
import { Contracts } from "./contracts.tsx";
import { Endpoints } from "./endpoints.tsx";
import { Money } from "./money.tsx";
import { Powers } from "./powers.tsx";

/** `/about`: what CONUN is, where money goes, who can change what, and what this page rests on. */
export default function About(): JSX.Element {
  const rules = useQuery("rules", readRules);
  return (
    <Page title={t.title}>
      <div class="telling">
        <p>{t.first}</p>
        <p>{t.second}</p>
        <p>
          {t.third} <a href={href("/disputes")}>{t.more}</a>
        </p>
      </div>
      <Answer of={rules} lines={8}>
        {(known) => (
          <>
            <Money of={known} />
            <Powers of={known} />
          </>
        )}
      </Answer>
      <Contracts />
      <Endpoints />
      <p class="note section">
        {t.app(version)}
        {rules.known.value.data === undefined ? "" : ` · ${t.termsNumber(String(rules.known.value.data.terms))}`}
      </p>
    </Page>
  );
}
