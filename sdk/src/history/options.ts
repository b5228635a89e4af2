import type { Client } from "../client/client.ts";
import type { HistorySource } from "./questions.ts";

/** Who gave an answer, and of when it is. */
export interface Told {
  readonly from: HistorySource;
  /** Unix seconds of the block that it is of. */
  readonly time: number;
}

/** Where a `Chronicle` asks. */
export interface ChronicleOptions {
  readonly deployment: Client["deployment"];
  /** GraphQL address. */
  readonly subgraph?: string | undefined;
  /** Called only once the chain has to be asked. */
  readonly client: () => Promise<Client>;
  /** Hears of each answer of the subgraph, and of each reading of the chain's events. */
  readonly onTold?: ((told: Told) => void) | undefined;
}
