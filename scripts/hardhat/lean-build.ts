import type { HardhatPlugin } from "hardhat/types/plugins";

/** Hardhat plugin: files with equal settings share one solc job, and solc prints no opcode listings. */
const plugin: HardhatPlugin = {
  id: "conun-lean-build",
  hookHandlers: {
    config: () => import("./merge-jobs.hook.ts"),
    solidity: () => import("./select-output.hook.ts"),
  },
};

export default plugin;
