/** Whether somebody uses the machine. What is undefined cannot be seen from here. */
export interface Presence {
  /** Seconds since somebody last used a keyboard, a pointer or a terminal. */
  readonly inputIdle: number | undefined;
  /** Whether a program fills the screen, or keeps it awake as players of films do. */
  readonly fullScreen: boolean | undefined;
}

/** What a machine says of itself. */
export interface Reading extends Presence {
  readonly onBattery: boolean | undefined;
  /** Share of all processors, 0 to 1, that programs other than this worker use. */
  readonly otherLoad: number | undefined;
  /** Degrees Celsius of the hottest processor; undefined where no sensor can be read. */
  readonly temperature: number | undefined;
}

/** The reading of a machine of which nothing can be seen. */
export const NOTHING_SEEN: Reading = {
  inputIdle: undefined,
  fullScreen: undefined,
  onBattery: undefined,
  otherLoad: undefined,
  temperature: undefined,
};

/** Where readings come from. */
export interface Machine extends Pick<PresenceSource, "unseen"> {
  /**
   * @param own Processes of this worker, beside the one that asks.
   * @param containerSeconds CPU time of its containers so far.
   */
  read(own: readonly number[], containerSeconds?: number): Promise<Reading>;
  close(): void;
}

/** Whatever knows when the machine was used last. */
export interface PresenceSource {
  /** What should have answered at the last reading and did not, for people: "the display :0". */
  readonly unseen?: readonly string[];
  /** Undefined while it does not answer. */
  read(): Promise<Presence | undefined>;
  close(): void;
}
