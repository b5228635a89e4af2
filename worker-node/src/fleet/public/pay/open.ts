import type { Shared } from "../../../services/service.ts";
import type { LiveFigures } from "../../../services/status/extension-status.ts";
import type { PublicFleet } from "../open.ts";
import { NodePay } from "./node-pay.ts";

/** For a coordinator, and for a worker that was one and still owes something. */
export function openNodePay(shared: Shared, fleet: PublicFleet): NodePay {
  const live = shared.works && shared.config.public?.enabled ? () => liveFigures(fleet) : undefined;
  return new NodePay({ ...shared, accounts: fleet.accounts, live });
}

function liveFigures({ exposure, policy }: PublicFleet): LiveFigures {
  return {
    connected: policy.nodes.slots.size,
    threads: policy.nodes.cores,
    atRisk: String(exposure.atRisk),
    loss: String(exposure.loss),
    maxLoss: String(exposure.maxLoss),
  };
}
