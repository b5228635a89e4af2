/** How long the journal keeps the details of finished checks and disputes, and phones that earned nothing. */
export const KEEP_SECONDS = 90 * 86_400;
/** The longest period of a fleet report. */
export const MAX_REPORT_DAYS = 3650;
