/** Where a hub and a gateway listen unless they are told otherwise. */
export const HUB_PORT = 8403;
export const GATEWAY_PORT = 8402;

/** Whole tokens that a hub binds at most. The question before its start names this, so it is not left to the hub. */
export const TOTAL_COVER = "10000";
