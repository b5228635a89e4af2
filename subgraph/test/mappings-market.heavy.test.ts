import { describeMappings } from "./lib/describe-mappings.ts";
import { batches } from "./mappings/batches.ts";
import { disputes } from "./mappings/disputes.ts";
import { intervals } from "./mappings/intervals.ts";
import { manifests } from "./mappings/manifests.ts";
import { pools } from "./mappings/pools.ts";
import { stake } from "./mappings/stake.ts";
import { strangers } from "./mappings/strangers.ts";
import { work } from "./mappings/work.ts";

describeMappings("the market", [
  ...work,
  ...batches,
  ...stake,
  ...pools,
  ...intervals,
  ...disputes,
  ...strangers,
  ...manifests,
]);
