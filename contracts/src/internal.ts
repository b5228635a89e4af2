// What the other packages of this repository share. It is not offered to users, and can change in any release.

export {
  CONTRACT_KEYS,
  DeploymentInvalidError,
  deployments,
  ECONOMY_KEYS,
  earlierDeployments,
  type MarketContracts,
  NOT_LISTED,
  parseDeployment,
  VAULT_NAMES,
  type VaultName,
} from "./deployment.ts";
export * from "./generated/abi/index.ts";
export { payAddressesOf } from "./pay.ts";
export { poolsAddressOf } from "./pools.ts";
export {
  decodeUpgrade,
  encodeUpgrade,
  succeeds,
  type Upgrade,
  upgradeCalls,
  upgradeId,
  withUpgrades,
} from "./upgrade.ts";
