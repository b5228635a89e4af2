/** The code of the error for a server that does not hold the pinned key. */
export const PIN_MISMATCH = "ERR_PIN_MISMATCH";
