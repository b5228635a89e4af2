import { dispute as disputeQuestion } from "@conun/sdk/history";
import type { DataRequest, DisputeStory } from "@conun/sdk/internal";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { href } from "../../browser/place.ts";
import { isLight } from "../../core/dispute.ts";
import type { Replay } from "../../core/dispute-evidence.ts";
import { subjectOf, verdictOf } from "../../core/dispute-words.ts";
import { isJobId } from "../../core/job.ts";
import type { PageParameters } from "../../core/match.ts";
import { ask } from "../../data/history.ts";
import { type Query, useQuery } from "../../data/query.ts";
import { Answer, Empty, Loading } from "../../parts/answer.tsx";
import { Page } from "../../parts/page.tsx";
import { disputeWords as t } from "../../text/dispute.ts";
import { Answers } from "./answers.tsx";
import "./dispute.css";
import { Moves } from "./moves.tsx";
import { Narrowing } from "./narrowing.tsx";
import { Request } from "./request.tsx";
import { Sides } from "./sides.tsx";
import { Step } from "./step.tsx";

/** Milliseconds between two looks at a dispute that goes on. Both sides answer within seconds. */
const LIVE_MS = 2_500;

/** `/dispute/:id`: how two sides narrow a disagreement down to one step. */
export default function Dispute({ of }: { readonly of: PageParameters }): JSX.Element {
  const id = of.id?.toLowerCase() ?? "";
  const isOver = useSignal(false);
  const story = useQuery(
    isJobId(id) ? `dispute ${id}` : undefined,
    async (signal) => {
      const found = await ask(disputeQuestion(id), signal);
      isOver.value = found !== undefined && !isLive(found);
      return found ?? "unknown";
    },
    { every: isOver.value ? undefined : LIVE_MS },
  );
  const { data } = story.known.value;
  if (!isJobId(id) || data === "unknown") return <Unknown />;
  if (data === undefined) {
    return (
      <Page title={t.title}>
        <Answer of={story}>{() => null}</Answer>
      </Page>
    );
  }
  return <Answer of={story}>{() => ("moves" in data ? <Story of={data} /> : <Request of={data} />)}</Answer>;
}

const isLive = (found: DisputeStory | DataRequest): boolean =>
  "moves" in found ? found.dispute.end === undefined : found.outcome === "waiting";

function Unknown(): JSX.Element {
  return (
    <Page title={t.unknown}>
      <Empty>
        <p>{t.unknownHint}</p>
        <a class="button" href={href("/disputes")}>
          {t.all}
        </a>
      </Empty>
    </Page>
  );
}

function Story({ of: { dispute, moves } }: { readonly of: DisputeStory }): JSX.Element {
  const wanted = useSignal(isLight(dispute));
  // Once two sides are at one step there is something to show; before that the sum itself is open.
  const isAsked = wanted.value && dispute.isTask && (dispute.end !== undefined || dispute.state === "proving");
  const again = useQuery(isAsked ? `replay ${dispute.id}` : undefined, async (signal) =>
    (await import("../../data/replay.ts")).replay(dispute.id, signal),
  );
  const { data, error } = again.known.value;
  const wasOpened = moves.some(({ kind }) => kind === "open");
  return (
    <Page
      title={t.title}
      lead={verdictOf(dispute)}
      actions={
        <a class="button quiet" href={href(`/job/${dispute.jobId}`)}>
          {t.job}
        </a>
      }
    >
      <p class="subject">{subjectOf(dispute)}</p>
      <Sides of={dispute} />
      {dispute.end !== undefined && dispute.isTask ? (
        <Recomputed again={again} onWant={() => (wanted.value = true)} isWanted={wanted.value} />
      ) : null}
      {wasOpened && (dispute.end === undefined || dispute.picks.length > 0) ? (
        <Narrowing of={dispute}>
          {data?.step === undefined ? (
            error === undefined && isAsked ? (
              <Loading lines={2} />
            ) : null
          ) : (
            <Step of={data.step} />
          )}
        </Narrowing>
      ) : null}
      <Moves of={dispute} moves={moves} />
    </Page>
  );
}

/** Question and answers, once this browser has computed the task again; a large one only if the reader wants it to. */
function Recomputed({
  again,
  isWanted,
  onWant,
}: {
  readonly again: Query<Replay>;
  readonly isWanted: boolean;
  readonly onWant: () => void;
}): JSX.Element {
  const { data, error } = again.known.value;
  if (data !== undefined) return <Answers of={data} />;
  if (!isWanted) {
    return (
      <div class="section">
        <p class="note">{t.offer}</p>
        <button type="button" class="button quiet" onClick={onWant}>
          {t.compute}
        </button>
      </div>
    );
  }
  if (error !== undefined) return <p class="note section">{t.cannotCompute}</p>;
  return (
    <div class="section">
      <p class="note">{t.computing}</p>
      <Loading lines={3} />
    </div>
  );
}
