import type { HardhatPlugin } from "hardhat/types/plugins";

/** Hardhat plugin: takes bytecode from contracts/compiled.json.br when that was compiled from the same solc input. */
const plugin: HardhatPlugin = {
  id: "conun-packed-code",
  hookHandlers: { solidity: () => import("./packed-code.hook.ts") },
};

export default plugin;
