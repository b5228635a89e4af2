import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import { remembered } from "../../browser/remembered.ts";
import { systemOf } from "../../core/earn/files.ts";
import { coordinators } from "../../data/coordinators.ts";
import { Page } from "../../parts/page.tsx";
import { earnWords as t } from "../../text/earn.ts";
import "./earn.css";
import { Join } from "./join.tsx";
import { Steps } from "./steps.tsx";
import { Browsers, FromSource } from "./ways.tsx";
import { Yield } from "./yield.tsx";

/** What earning would bring, and how to begin. A phone cannot follow the steps, so they are collapsed there. */
export default function Earn(): JSX.Element {
  const system = systemOf(navigator);
  const isComputer = system !== undefined;
  const offered = coordinators();
  const isOpen = offered.length > 0;
  const stepsTitle = isOpen ? t.stakedTitle : t.stepsTitle;
  const steps = (
    <div>
      <Steps title={stepsTitle} own={system} />
      <FromSource />
    </div>
  );
  return (
    <Page title={t.title} lead={isComputer || isOpen ? t.lead : t.phoneLead}>
      {remembered.get("join") ? (
        <p>
          <a class="button" href={href("/compute")}>
            {t.joined}
          </a>
        </p>
      ) : null}
      {isOpen ? <Join coordinators={offered} system={system} /> : null}
      <div class="halves">
        <Yield isComputer={isComputer} />
        {isComputer ? (
          steps
        ) : (
          <details>
            <summary>{stepsTitle}</summary>
            {steps}
          </details>
        )}
      </div>
      <Browsers />
    </Page>
  );
}
