import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import type { Step } from "../../../../worker-node/src/page/owner-view.ts";
import { lacksPublicFleet } from "../../text/machine-failures.ts";
import { joinWords } from "../../text/machine-join.ts";
import { setupWords as t } from "../../text/machine-setup.ts";
import { Ask, Choice, Typed } from "./controls.tsx";
import { Join, pasted } from "./join.tsx";
import { owner } from "./owner.ts";

/** The first question: a new machine joins with one field, and any machine can work with its own stake. */
export function Begin({ step }: { readonly step: Extract<Step, { name: "begin" }> }): JSX.Element {
  const role = useSignal(step.role);
  const network = useSignal(step.network);
  const showsStaked = useSignal(step.network !== "");
  const failure = typeof owner.value === "string" ? undefined : owner.value.failure;
  const needsStake = failure !== undefined && lacksPublicFleet(failure);
  useEffect(() => {
    if (!needsStake) return;
    showsStaked.value = true;
    network.value = pasted.value.trim();
  }, [needsStake]);
  const roles = [
    ["machine", t.roleMachine, t.roleMachineMeans],
    ["cafe", t.roleCafe, t.roleCafeMeans],
  ] as const;
  const staked = (
    <>
      <Choice title={t.role} of={roles} into={role} />
      <Ask
        label={t.next}
        request={{ act: "begin", role: role.value, network: network.value }}
        isReady={network.value.trim() !== ""}
        busy={t.connecting}
      >
        <Typed
          label={t.network}
          note={step.network === "local" && network.value === "local" ? t.networkLocal : t.networkNote}
          into={network}
        />
      </Ask>
    </>
  );
  if (!step.maySit) {
    return (
      <>
        <h2>{t.begin}</h2>
        {staked}
      </>
    );
  }
  return (
    <>
      <h2>{joinWords.title}</h2>
      <p>{joinWords.lead}</p>
      <Join />
      <details
        open={showsStaked.value}
        onToggle={(event) => {
          showsStaked.value = event.currentTarget.open;
        }}
      >
        <summary>{joinWords.withStake}</summary>
        {staked}
      </details>
    </>
  );
}
