import type { ComponentChildren, JSX } from "preact";
import { href } from "../../browser/place.ts";
import { network } from "../../data/network.ts";
import { Empty } from "../../parts/answer.tsx";
import { economy as t } from "../../text/economy/economy.ts";
import "./economy.css";

type Contract = "sale" | "splitter" | "research" | "treasury" | "governor" | "vaults";

/** What is shown only where the network has the contract for it; elsewhere it says so. */
export function Having({
  contract,
  children,
}: {
  readonly contract: Contract;
  readonly children: ComponentChildren;
}): JSX.Element {
  if (network().deployment[contract] !== undefined) return <>{children}</>;
  return (
    <Empty>
      <p>
        <strong>{t.notHere}</strong>
      </p>
      <p>{t.notHereHint}</p>
      <a class="button quiet" href={href("/jobs")}>
        {t.toJobs}
      </a>
    </Empty>
  );
}
