import type { NetworkDefinition } from "@conun/sdk/internal/node";
import { costBasisOf } from "../config/cost-basis.ts";
import type { Config } from "../config/schema.ts";
import { cannotTell, profitOf, takesText } from "../services/status/profit.ts";
import { type CheckResult, ok, warn } from "./check.ts";

/** Whether the worker can tell a loss. */
export function prices(config: Config, { deployment, money }: NetworkDefinition): CheckResult {
  const profit = profitOf(costBasisOf(config, { chainId: deployment.chainId, deployment, money }));
  const blind = cannotTell(profit);
  return blind === undefined ? ok("prices", `it ${takesText(profit)}`) : warn("prices", blind.what, blind.todo);
}
