import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { aboutOf } from "../../core/economy/research.ts";
import { partOf } from "../../core/economy/sale.ts";
import { day, percent, shortCon } from "../../core/format.ts";
import type { FundedProject } from "../../data/economy/research.ts";
import { now } from "../../data/now.ts";
import { Account } from "../../parts/account.tsx";
import { Con } from "../../parts/amount.tsx";
import { research as t } from "../../text/economy/research.ts";
import { language } from "../../text/language.ts";
import { Give } from "./give.tsx";
import { Jobs } from "./jobs.tsx";
import { Markdown } from "./markdown.tsx";
import { Member } from "./member.tsx";
import "./research.css";
import "./economy.css";

const MILLION = 1e6;

function standing({ active, until }: FundedProject): string {
  const on = day(until, language.value);
  if (active) return t.active(on);
  return until === 0 ? t.waits : until < now.value ? t.ended(on) : t.suspended;
}

interface ProjectProps {
  readonly of: FundedProject;
  readonly done: () => void;
}

/** A project: what it is for, what it has, what it paid for; and giving to it. */
export function Project({ of, done }: ProjectProps): JSX.Element {
  const open = useSignal(false);
  const { id, lead, weight, funds, flow } = of;
  const { name, more, link } = aboutOf(of.about);
  const con = (wei: bigint): string => `${shortCon(wei, language.value)} CON`;
  const spent = flow?.sponsored ?? 0n;
  return (
    <li class="project">
      <div>
        <h3>{name}</h3>
        <p class="note">
          {standing(of)}
          {weight === 0 ? null : ` · ${t.grant(percent(weight / MILLION, language.value, 1))}`}
        </p>
        {more === "" ? null : <Markdown text={more} />}
        <p class="note">
          {t.ledBy} <Account address={lead} />
          {link === undefined ? null : (
            <>
              {" · "}
              <a href={link} target="_blank" rel="noopener noreferrer">
                {t.page}
              </a>
            </>
          )}
        </p>
      </div>
      <div>
        <svg class="pot" viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
          <rect class="track" width="1" height="1" />
          <rect class="spent" width={partOf(spent, spent + funds)} height="1" />
          <rect class="left" x={partOf(spent, spent + funds)} width={partOf(funds, spent + funds)} height="1" />
        </svg>
        <p>
          <i class="swatch left" /> <Con wei={funds} bare /> {t.left}
          {flow === undefined ? null : (
            <>
              {" · "}
              <i class="swatch spent" /> <Con wei={spent} bare /> {t.spent}
            </>
          )}
        </p>
        {flow === undefined ? null : <p class="note">{t.received(con(flow.donated), con(flow.granted))}</p>}
        <div class="actions">
          {of.active ? <Give to={{ id, name }} done={done} /> : null}
          <button
            type="button"
            class="button quiet small"
            aria-expanded={open.value}
            onClick={() => {
              open.value = !open.value;
            }}
          >
            {t.more}
          </button>
        </div>
      </div>
      {open.value ? (
        <div class="inside">
          <Jobs of={of} done={done} />
          <Member of={of} done={done} />
        </div>
      ) : null}
    </li>
  );
}
