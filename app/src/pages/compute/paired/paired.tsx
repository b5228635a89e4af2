import type { JSX } from "preact";
import { useEffect, useMemo } from "preact/hooks";
import { go, href } from "../../../browser/place.ts";
import { remembered } from "../../../browser/remembered.ts";
import { shortHex } from "../../../core/format.ts";
import { Mark } from "../../../parts/account.tsx";
import { Page } from "../../../parts/page.tsx";
import { computeWords as t } from "../../../text/compute.ts";
import { Device } from "../device.tsx";
import { hold } from "../power.ts";
import { Helper } from "./helper.ts";

/** The text for each HTTP status with which the worker refuses a device. */
const REFUSALS: Readonly<Record<number, "code" | "dropped" | "reload">> = {
  401: "code",
  410: "dropped",
  426: "reload",
};

/** What goes on, in a line. */
function Now({ of: { state, task, refusal } }: { readonly of: Helper }): JSX.Element | string {
  const job = task.value?.job;
  switch (state.value) {
    case "computing":
      if (job === undefined) return t.waiting;
      return (
        <>
          {t.computing}{" "}
          <a class="account" href={href(`/job/${job}`)}>
            <Mark address={job} />
            <code>{shortHex(job)}</code>
          </a>
        </>
      );
    case "held":
      return t[hold.value ?? "waiting"];
    case "refused":
      return t[REFUSALS[refusal.value ?? 0] ?? "nobody"];
    default:
      return t[state.value];
  }
}

/** This device at work for the worker whose code was scanned. */
export function Paired({ token }: { readonly token: string }): JSX.Element {
  const helper = useMemo(() => new Helper(token), [token]);
  useEffect(() => {
    // Whoever started it once finds it at work after the page was loaded again.
    if (remembered.get("computes") === token) helper.start();
    return () => helper.stop();
  }, [helper]);
  const toggle = (): void => {
    remembered.set("computes", runs ? "" : token);
    if (runs) helper.stop();
    else helper.start();
  };
  const forget = (): void => {
    remembered.set("join", "");
    go("/earn", {}, true);
  };
  const { seeds, standing, state } = helper;
  const runs = state.value !== "off" && state.value !== "refused";
  const { tasks = 0, earned = "0", awaited = "0" } = standing.value ?? {};
  return (
    <Page title={t.title} lead={t.lead}>
      <Device
        state={state.value}
        now={<Now of={helper} />}
        runs={runs}
        toggle={toggle}
        leave={state.value === "refused" ? forget : undefined}
        seeds={seeds.value}
        tasks={tasks}
        earned={earned}
        amounts={[[t.awaited, awaited]]}
        note={t.earnedNote}
      />
    </Page>
  );
}
