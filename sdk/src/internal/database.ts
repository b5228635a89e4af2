// Like index.ts. It is separate because it loads SQLite.

export { atomically, openExclusiveDatabase } from "../node/database.ts";
export { LOG_LIMITS, LogBook } from "../node/log-book.ts";
