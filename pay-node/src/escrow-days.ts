/** The longest that a shop may hold a payment for goods, and that our buyer accepts. */
export const MAX_ESCROW_DAYS = 90;

/** x402's own client refuses an escrow of more than a week, by a clock that may be behind the shop's. */
export const USUAL_ESCROW_DAYS = 6;
