export * from "./deployment.ts";
export { eventTopics } from "./events.ts";
export * from "./generated/abi/index.ts";
export type * from "./generated/typechain/index.ts";
export { type PayAddresses, payAddressesOf, X402_ADDRESSES } from "./pay.ts";
export { poolsAddressOf } from "./pools.ts";
export {
  decodeUpgrade,
  encodeUpgrade,
  succeeds,
  type TimelockCall,
  type Upgrade,
  type UpgradeFees,
  upgradeCalls,
  upgradeId,
  withUpgrades,
} from "./upgrade.ts";
