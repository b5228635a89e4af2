// Manages dispute resolvers through the timelock, one step at a time: `pnpm contracts:resolver (add | disable | dismiss
// | overturn) ADDRESS [SLASH...] --network NAME [--deployment FILE] [--send]`. Prints the next transaction for the
// proposer to send to the timelock; --send sends it from the network's configured account. Run it again after the
// delay. The exit code is 0 if the step was printed or sent, or none is left, and 2 if the next step could not be
// determined.
import { parseArgs } from "node:util";
import type { Address } from "@conun/contracts";
import { getAddress, isAddress } from "ethers";
import { nextOverturnStep, nextStep } from "./contracts/resolver.ts";
import { STEP_OPTIONS, tellNext, withDeployment } from "./contracts/steps.ts";
import { main } from "./lib/main.ts";

await main(async () => {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: STEP_OPTIONS,
  });
  const [what, address, ...slashes] = positionals;
  if (what !== "add" && what !== "disable" && what !== "dismiss" && what !== "overturn") {
    throw new Error("say what to do with the resolver: add or disable it, dismiss it, or overturn its slashes");
  }
  if (!isAddress(address)) throw new Error("name the resolver by its address");
  if (what === "overturn" && (slashes.length === 0 || !slashes.every((id) => /^\d+$/.test(id)))) {
    throw new Error("name the slashes by their numbers in quarantine, as the event Slashed has them");
  }
  await withDeployment(values, async (provider, deployment) => {
    const resolver = getAddress(address) as Address;
    const next =
      what === "overturn"
        ? await nextOverturnStep(provider, deployment, resolver, slashes.map(BigInt))
        : await nextStep(provider, deployment, what, resolver);
    await tellNext(provider, deployment.timelock, next, values.send);
  });
}, 2);
