import { type ClientDeployment, CON } from "@conun/sdk";
import type { Config } from "./schema.ts";

/** The configuration on a network: where CON pays for gas a coin is a CON, and nobody has to say so. */
export const withCoinRate = (config: Config, { exchange }: ClientDeployment): Config =>
  exchange === undefined ? config : { ...config, watch: { ...config.watch, coins_per_con: CON } };
