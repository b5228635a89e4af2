// Hands governance over to votes, one step at a time:
// `pnpm contracts:handover COUNCIL... --network NAME [--deployment FILE] [--send]`.
// COUNCIL: who has proposed to the timelock and cancelled so far. Prints what to send next; --send sends it.
// Run again when the delay is over. Exit code 0: said, sent, or nothing left to do; 2: it could not be found out.
import { parseArgs } from "node:util";
import { type Address, conunGovernorAbi } from "@conun/contracts";
import { handoverDecision } from "@conun/contracts/deploy";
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
