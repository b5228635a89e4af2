import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import type { MistakeStep, RunStep, SeatStep, Step } from "../../../../worker-node/src/page/owner-view.ts";
import { setupWords as t } from "../../text/machine-setup.ts";
import { Begin } from "./begin.tsx";
import { Do, WithPassword } from "./controls.tsx";
import { Failed } from "./failed.tsx";
import { Consent, Money, Stake } from "./offer.tsx";
import { act, doing, owner } from "./owner.ts";
import { Prices } from "./prices.tsx";
import { Stages } from "./stages.tsx";
import { Backup, Wallet } from "./wallet.tsx";

type SetupStep = Exclude<Step, MistakeStep | RunStep | SeatStep>;

const STAGE_OF: Readonly<Record<SetupStep["name"], number>> = {
  ...{ begin: 0, connect: 0, unlock: 0, prices: 0, wallet: 1, backup: 1 },
  ...{ plan: 2, money: 2, stake: 2, consent: 2 },
};

/** Asks nothing, so it begins by itself; after a failure it waits for the owner. */
function Plan(): JSX.Element {
  const hasFailed = typeof owner.value !== "string" && owner.value.failure !== undefined;
  const isDue = !hasFailed && doing.value === undefined;
  useEffect(() => {
    if (isDue) void act({ act: "plan" });
  }, [isDue]);
  return (
    <>
      <h2>{t.plan}</h2>
      {hasFailed ? (
        <Do label={t.again} request={{ act: "plan" }} />
      ) : (
        <p class="busy" role="status">
          {t.planning}
        </p>
      )}
    </>
  );
}

function Body({ step }: { readonly step: SetupStep }): JSX.Element {
  switch (step.name) {
    case "begin":
      return <Begin step={step} />;
    case "connect":
      return step.failure === undefined ? (
        <p class="busy" role="status">
          {t.connecting}
        </p>
      ) : (
        <Failed of={step.failure} />
      );
    case "unlock":
      return (
        <>
          <h2>{t.unlock}</h2>
          <p>{t.unlockLead}</p>
          <WithPassword name="unlock" label={t.next} field={t.keyPassword} busy={t.busy} />
        </>
      );
    case "prices":
      return <Prices step={step} />;
    case "wallet":
      return <Wallet found={step.found} />;
    case "backup":
      return <Backup />;
    case "plan":
      return <Plan />;
    case "money":
      return <Money step={step} />;
    case "stake":
      return <Stake step={step} />;
    case "consent":
      return <Consent step={step} />;
  }
}

/** The way from nothing to a machine with stake, one step at a time. */
export function Setup({ step }: { readonly step: SetupStep }): JSX.Element {
  const changes = "offer" in step && step.offer.changes;
  const mayGoBack = !changes && !["begin", "unlock", "backup"].includes(step.name);
  // The stages are those of staking, which a new machine may never go through.
  const isNewMachine = step.name === "begin" && step.maySit;
  return (
    <section class="setup">
      {changes || isNewMachine ? null : <Stages at={STAGE_OF[step.name]} />}
      <Body key={step.name} step={step} />
      <p class="way-back">
        {changes ? <Do kind="plain" label={t.keepStake} request={{ act: "dropPlan" }} /> : null}
        {mayGoBack ? <Do kind="plain" label={t.back} request={{ act: "back" }} /> : null}
      </p>
    </section>
  );
}
