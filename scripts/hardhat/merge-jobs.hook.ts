// Hardhat merges compilation jobs by the identity of their configuration, but resolves each override to a new object.
import { isDeepStrictEqual } from "node:util";
import type { ConfigHooks } from "hardhat/types/hooks";

export default async (): Promise<Partial<ConfigHooks>> => ({
  async resolveUserConfig(userConfig, resolveVariable, next) {
    const config = await next(userConfig, resolveVariable);
    for (const { overrides } of Object.values(config.solidity.profiles)) {
      const all = Object.values(overrides);
      for (const [file, override] of Object.entries(overrides)) {
        overrides[file] = all.find((other) => isDeepStrictEqual(other, override)) ?? override;
      }
    }
    return config;
  },
});
