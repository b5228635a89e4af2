import type { JobView } from "@conun/sdk/history";
import { timedHourPrice } from "@conun/sdk/internal/pools";
import type { JSX } from "preact";
import type { CellState } from "../../core/cells.ts";
import { duration, shortCon, shortNumber } from "../../core/format.ts";
import type { Output } from "../../core/outputs.ts";
import type { StoryStep } from "../../core/story.ts";
import { useMetering } from "../../data/job-metering.ts";
import { type TaskStory, useStory } from "../../data/job-story.ts";
import { Account } from "../../parts/account.tsx";
import { Con } from "../../parts/amount.tsx";
import { Answer } from "../../parts/answer.tsx";
import { Cell } from "../../parts/cells.tsx";
import { When } from "../../parts/time.tsx";
import { jobWords as t } from "../../text/job.ts";
import { language } from "../../text/language.ts";

function sentenceOf({ event, amount = 0n }: StoryStep): string {
  const text = t[event];
  return typeof text === "string" ? text : text(shortCon(amount, language.value));
}

interface CostProps {
  readonly job: JobView;
  readonly story: TaskStory;
  readonly output: Output;
}

function Cost({ job, story, output }: CostProps): JSX.Element {
  const cost = story.cost(output.steps);
  const { price = 0n } = story;
  const metering = useMetering(job);
  const why = metering?.isContainer
    ? t.costsByTime(
        duration(Number(output.steps) / metering.stepsPerSecond, language.value),
        shortCon(timedHourPrice(price, metering.stepsPerSecond), language.value),
      )
    : metering && t.costsWhy(shortNumber(output.steps, language.value), shortCon(price, language.value));
  return (
    <p>
      {t.costs}: {cost === undefined ? t.costsLater : <Con wei={cost} />}
      <br />
      <small>{why}</small>
    </p>
  );
}

interface StoryProps {
  readonly job: JobView;
  readonly task: number;
  readonly state: CellState;
  readonly output: Output | undefined;
}

/** How a result came about: each step with the sign of the cell, from the posting to its end. */
export function Story({ job, task, state, output }: StoryProps): JSX.Element {
  const story = useStory(job, task, state);
  return (
    <div>
      <h3>{t.story}</h3>
      <Answer of={story} lines={6}>
        {(known) => (
          <>
            <ol class="story">
              {known.steps.map((step, at) => (
                <li key={`${step.transaction} ${step.event} ${step.who}`}>
                  <Cell state={step.sign} /> {step.who === undefined ? null : <Account address={step.who} />}{" "}
                  {sentenceOf(step)}{" "}
                  <small>
                    {at === 0 ? (
                      <When time={step.time} />
                    ) : (
                      t.after(duration(step.time - (known.steps[0]?.time ?? 0), language.value))
                    )}
                  </small>
                </li>
              ))}
            </ol>
            {output === undefined ? null : <Cost job={job} story={known} output={output} />}
            {known.together > 1 ? <p class="note">{t.together(known.together - 1)}</p> : null}
          </>
        )}
      </Answer>
    </div>
  );
}
