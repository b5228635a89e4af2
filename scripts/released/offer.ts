import { codesOf } from "./codes.ts";
import { commandsOf } from "./commands.ts";
import { contractsOf } from "./contracts.ts";
import { graphOf } from "./graph.ts";
import { httpOf } from "./http/http.ts";
import { networksOf } from "./networks.ts";
import { pythonOf } from "./python.ts";
import { routesOf } from "./routes.ts";
import { settingsOf } from "./settings.ts";

/** What can be asked of a checkout, by the name of the file in which a release keeps the answer. */
export const OFFERS = {
  codes: codesOf,
  commands: commandsOf,
  contracts: contractsOf,
  graph: graphOf,
  http: httpOf,
  networks: networksOf,
  python: pythonOf,
  routes: routesOf,
  settings: settingsOf,
} as const;

/** What a release offered of one kind. */
export type Offer<K extends keyof typeof OFFERS> = Awaited<ReturnType<(typeof OFFERS)[K]>>;
