import type { JSX } from "preact";
import { setupWords as t } from "../../text/machine-setup.ts";

const STAGES = ["stageNetwork", "stageWallet", "stageStake", "stageStart"] as const;

/** How far it is. */
export function Stages({ at }: { readonly at: number }): JSX.Element {
  return (
    <ol class="stages">
      {STAGES.map((stage, index) => (
        <li key={stage} aria-current={index === at ? "step" : undefined} class={index < at ? "passed" : ""}>
          {t[stage]}
        </li>
      ))}
    </ol>
  );
}
