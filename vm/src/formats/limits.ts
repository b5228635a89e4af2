/** Version of the machine: what a program id is bound to beside the program and the limits. */
export const MACHINE_VERSION = 1;

/** Bytes of a page of linear memory, the unit of a job's memory limit. */
export const WASM_PAGE_BYTES = 65_536;

/** Limits compiled into every pinned module; a job's own limits may only be lower. */
export interface MachineLimits {
  /** What all live frames may take together, in slots of 8 bytes. */
  readonly callDepthBudget: number;
  /** Pages (64 KiB) of linear memory. */
  readonly maxPages: number;
  /** Entries of the table. */
  readonly maxTableEntries: number;
}

/** The limits of this version of the machine. */
export const MACHINE_LIMITS: MachineLimits = {
  callDepthBudget: 65_536,
  maxPages: 65_536,
  maxTableEntries: 1_000_000,
};

/**
 * Highest step limit at which a large program starts before it is optimised. A call stays in the code in which it began, which
 * may be three times slower.
 */
export const QUICK_START_STEPS = 10_000_000_000n;
