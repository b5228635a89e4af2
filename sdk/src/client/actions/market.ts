import type { Client } from "../client.ts";
import * as accounts from "./market/accounts.ts";
import * as batches from "./market/batches.ts";
import * as delivery from "./market/delivery.ts";
import { getJobSpec } from "./market/getJobSpec.ts";
import * as jobs from "./market/jobs.ts";
import * as rules from "./market/rules.ts";
import * as work from "./market/work.ts";
import { type Bound, bindActions } from "./roles.ts";

type Actions = typeof accounts &
  typeof batches &
  typeof delivery &
  typeof jobs &
  typeof rules &
  typeof work & {
    getJobSpec: typeof getJobSpec;
  };

/** All actions of the market with the client filled in. Importing single actions keeps a bundle smaller. */
export function marketActions(client: Client): Bound<Actions> {
  return bindActions(client, {
    ...accounts,
    ...batches,
    ...delivery,
    ...jobs,
    ...rules,
    ...work,
    getJobSpec,
  });
}
