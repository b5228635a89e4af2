import type { Client } from "../client/client.ts";
import type { Place } from "./blocks.ts";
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
  /**
   * A block of the chain, without the weight of a client. With it the subgraph is used only while it indexes this market
   * and follows this chain, which is looked at once a minute. Without it, or while it fails, by this machine's clock: while
   * the subgraph's newest block is younger than 15 minutes.
   */
  readonly blockAt?: ((block: number | "latest") => Promise<Place | undefined>) | undefined;
  /** Hears of each answer of the subgraph, and of each reading of the chain's events. */
  readonly onTold?: ((told: Told) => void) | undefined;
}
