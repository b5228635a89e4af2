import { describeMappings } from "./lib/describe-mappings.ts";
import { economy } from "./mappings/economy.ts";
import { governance } from "./mappings/governance.ts";

describeMappings("governance and economy", [...governance, ...economy]);
