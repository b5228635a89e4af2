/** The JSON-RPC method by which a machine takes a place of an invitation. */
export const JOIN_METHOD = "conun_join";
/** The JSON-RPC method by which a machine has its profile recorded. */
export const PROFILE_METHOD = "conun_profile";
/** The JSON-RPC method by which a user without the requester's key, or the administrator, stops jobs. */
export const STOP_METHOD = "conun_stop";
