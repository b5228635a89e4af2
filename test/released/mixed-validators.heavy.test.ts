// With two validators every block needs both, so the two releases must agree on it.
import { ROOT } from "../../scripts/lib/workspace.ts";
import { OLD } from "./lib/machine.ts";
import { describeOldNetwork, upgradeValidator } from "./lib/old-network.ts";

describeOldNetwork("validators that are upgraded one at a time", { validators: 2, pools: [] }, (network) => {
  it("run a job while only one is new", async () => {
    await upgradeValidator(network().validators[0]);
    await network().copyWords(OLD, "copy.wasm");
  });

  it("run a job once both are new", async () => {
    await upgradeValidator(network().validators[1]);
    await network().copyWords(ROOT, "copy.wasm");
  });
});
