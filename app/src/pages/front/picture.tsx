import { type Signal, useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { go } from "../../browser/place.ts";
import { theme } from "../../browser/theme.ts";
import { countStates } from "../../core/cells.ts";
import { duration, shortHex, wholeNumber } from "../../core/format.ts";
import type { Market, Result } from "../../core/front/market.ts";
import { coreSeconds } from "../../core/speed.ts";
import { useQuery } from "../../data/query.ts";
import { Con } from "../../parts/amount.tsx";
import { CellLegend } from "../../parts/cells.tsx";
import { When } from "../../parts/time.tsx";
import { useWidth } from "../../parts/use-width.ts";
import { cellWords } from "../../text/cells.ts";
import { frontWords as t } from "../../text/front.ts";
import { language } from "../../text/language.ts";
import { Layout } from "./layout.ts";
import { paint, resultAt, type Scene } from "./paint.ts";

/** What is pointed at, in the picture or beside it: all results of a job, or all of a computer. */
export type Pointed = Readonly<Partial<Pick<Result, "job" | "owner">>> | undefined;

const HEIGHT = 264;

/** What a square is, in a line: shown while it is pointed at. */
function Details({ of, name }: { readonly of: Result; readonly name: string | undefined }): JSX.Element {
  const took = duration(coreSeconds(of.steps), language.value);
  const isWasm = useQuery(`wasm ${of.job}`, async (signal) =>
    (await import("../../data/showcase.ts")).isWebAssembly(of.job, signal),
  ).known.value.data;
  const by = shortHex(of.owner);
  return (
    <>
      <b>{name || t.unnamed}</b> · {isWasm ? t.one(took, by) : by} · {cellWords[of.state]}
      {of.earned === 0n ? null : (
        <>
          {" "}
          · <Con wei={of.earned} />
        </>
      )}{" "}
      · <When time={of.time} />
    </>
  );
}

/** The last results of the market, a square each, arriving as they come. */
export function Picture({
  market,
  pointed,
}: {
  readonly market: Market;
  readonly pointed: Signal<Pointed>;
}): JSX.Element {
  const { results, atWork, names } = market;
  const box = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const layout = useRef<Layout | undefined>(undefined);
  const scene = useRef<Scene | undefined>(undefined);
  const width = useWidth(box);
  const under = useSignal<Result | undefined>(undefined);
  const { job, owner } = pointed.value ?? {};
  const shade = theme.value;
  useEffect(() => {
    const element = canvas.current;
    if (element === null || width.value === 0) return;
    const before = layout.current;
    const known = before?.room === width.value ? before : new Layout(results, width.value, HEIGHT);
    layout.current = known;
    // What only moves to another place, because the window is wider now, does not appear again.
    const appears =
      (before === undefined || known === before) && !matchMedia("(prefers-reduced-motion: reduce)").matches;
    const places = known.place(results, appears);
    const isPointed = job !== undefined || owner !== undefined;
    const isLit = (one: Result): boolean => one.job === (job ?? one.job) && one.owner === (owner ?? one.owner);
    const drawn: Scene = {
      ...{ layout: known, results, places, working: atWork.length },
      isLit: isPointed ? isLit : undefined,
    };
    scene.current = drawn;
    let frame = 0;
    const draw = (now: number): void => {
      if (paint(element, drawn, now)) frame = requestAnimationFrame(draw);
    };
    frame = requestAnimationFrame(draw);
    return () => cancelAnimationFrame(frame);
  }, [market, width.value, shade, job, owner]);
  const point = (event: MouseEvent): void => {
    const found = scene.current && resultAt(scene.current, event.offsetX, event.offsetY);
    if (found?.id === under.value?.id) return;
    under.value = found;
    pointed.value = found && { job: found.job };
  };
  const states = [...results.map(({ state }) => state), ...atWork.map(() => "working" as const)];
  const label = `${t.results}: ${countStates(states)
    .map(([state, count]) => `${cellWords[state]} ${wholeNumber(count, language.value)}`)
    .join(", ")}`;
  return (
    <div class="market-picture" ref={box}>
      <canvas
        ref={canvas}
        role="img"
        aria-label={label}
        onMouseMove={point}
        onMouseLeave={() => {
          under.value = undefined;
          pointed.value = undefined;
        }}
        onClick={(event) => {
          const found = scene.current && resultAt(scene.current, event.offsetX, event.offsetY);
          if (found !== undefined) go(`/job/${found.job}`);
        }}
      />
      <p class="guide">
        {under.value === undefined ? t.guide : <Details of={under.value} name={names.get(under.value.job)} />}
      </p>
      <CellLegend states={states} />
    </div>
  );
}
