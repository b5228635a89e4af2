/** The JSON-RPC method by which a machine takes a place of an invitation. */
export const JOIN_METHOD = "conun_join";
