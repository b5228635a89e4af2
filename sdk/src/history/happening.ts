/** An event of one of CONUN's contracts: `contract` and `name` tell what it is. */
export interface Happening {
  /** Which contract of the deployment it came from: `market`, `registry`, `vault`… */
  readonly contract: string;
  /** That contract's address. */
  readonly address: string;
  readonly name: string;
  /** Its fields, by the names that the contract gives them; a subgraph writes numbers as text. With `owner`, where it names an allotment. */
  readonly values: object;
  readonly block: number;
  /** Unix seconds. */
  readonly time: number;
  readonly transaction: string;
  readonly logIndex: number;
  /** What the job is called that it is about, where that is known. */
  readonly job?: string | undefined;
}

/** Which events. */
export interface EventsQuestion {
  readonly names?: readonly string[] | undefined;
  /** An address or a job that they are about, in small letters. */
  readonly about?: string | undefined;
  /** Unix seconds: not before, and before. */
  readonly from?: number | undefined;
  readonly until?: number | undefined;
  /** How many at most. */
  readonly first: number;
  /** The last one of the answer before. */
  readonly before?: Happening | undefined;
}
