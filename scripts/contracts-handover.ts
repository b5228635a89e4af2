// Hands governance over to token voting, one step at a time: `pnpm contracts:handover COUNCIL... --network NAME
// [--deployment FILE] [--send]`. COUNCIL lists the timelock's current proposers and cancellers. Prints the next
// transaction; --send sends it. Run it again after the delay. The exit code is 0 if the step was printed or sent, or
// none is left, and 2 if the next step could not be determined.
import { parseArgs } from "node:util";
import { type Address, conunGovernorAbi } from "@conun/contracts";
import { handoverDecision } from "@conun/contracts/internal/deploy";
import { getAddress, isAddress, isError } from "ethers";
import { reader } from "./contracts/differences.ts";
import { nextStepOf } from "./contracts/resolver.ts";
import { STEP_OPTIONS, tellNext, withDeployment } from "./contracts/steps.ts";
import { main } from "./lib/main.ts";

await main(async () => {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: STEP_OPTIONS,
  });
  if (positionals.length === 0 || !positionals.every((one) => isAddress(one))) {
    throw new Error("name by their addresses who has proposed and cancelled so far: they will not any more");
  }
  const council = positionals.map((one) => getAddress(one) as Address);
  await withDeployment(values, async (provider, deployment) => {
    if (deployment.governor === undefined || deployment.veto === undefined) {
      throw new Error("the deployment has no governor: deploy it with contracts:economy");
    }
    const next = await nextStepOf(provider, deployment.timelock, handoverDecision(deployment, council));
    // Governors of releases do not say, and their timelocks do not ask.
    const mayGovern = await reader(
      provider,
      deployment.governor,
      conunGovernorAbi,
    )("mayGovern").catch((error) => {
      if (!isError(error, "CALL_EXCEPTION")) throw error;
    });
    if (next.step !== "none" && mayGovern === false) {
      throw new Error("buyers cannot vote yet, or too little CON may: run this again once a sale has succeeded");
    }
    await tellNext(provider, deployment.timelock, next, values.send);
  });
}, 2);
