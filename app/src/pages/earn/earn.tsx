import type { JSX } from "preact";
import { systemOf } from "../../core/earn/files.ts";
import { remembered } from "../../data/remembered.ts";
import { href } from "../../frame/place.ts";
import { Page } from "../../parts/page.tsx";
import { earnWords as t } from "../../text/earn.ts";
import "./earn.css";
import { Steps } from "./steps.tsx";
import { Browsers, FromSource } from "./ways.tsx";
import { Yield } from "./yield.tsx";

/** How people begin to earn, and what it would bring. A phone reads first what phones can do. */
export default function Earn(): JSX.Element {
  const system = systemOf(navigator);
  const isComputer = system !== undefined;
  return (
    <Page title={t.title} lead={isComputer ? t.lead : t.phoneLead}>
      {remembered.get("join") ? (
        <p>
          <a class="button" href={href("/compute")}>
            {t.joined}
          </a>
        </p>
      ) : null}
      {isComputer ? null : <Browsers />}
      <div class="halves">
        <div>
          <Steps own={system} />
          <FromSource />
        </div>
        <Yield isComputer={isComputer} />
      </div>
      {isComputer ? <Browsers /> : null}
    </Page>
  );
}
