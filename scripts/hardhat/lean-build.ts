import type { HardhatPlugin } from "hardhat/types/plugins";

/** Hardhat plugin: files with equal settings share one solc job, whose output has no opcode listings and is parsed natively. */
const plugin: HardhatPlugin = {
  id: "conun-lean-build",
  hookHandlers: {
    config: () => import("./merge-jobs.hook.ts"),
    solidity: () => import("./select-output.hook.ts"),
  },
};

export default plugin;
