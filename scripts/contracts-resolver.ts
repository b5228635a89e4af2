// The timelock's decisions about resolvers, one step at a time:
// `pnpm contracts:resolver (add | disable | dismiss | overturn) ADDRESS [SLASH...] --network NAME [--deployment FILE] [--send]`.
// Prints what to send to the timelock next, for whoever proposes; with --send the network's own account sends it.
// Run again when the delay is over. Exit code 0: said, sent, or nothing left to do; 2: it could not be found out.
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
  const [asked, address, ...slashes] = positionals;
  const what = asked === "void" ? "disable" : asked;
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
