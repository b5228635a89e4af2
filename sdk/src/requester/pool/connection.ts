import type { Client } from "../../client/client.ts";
import type { BuyerConnection } from "../verify/check-buyer.ts";

/** The `Conun` of each client, through which a job posts its trial and its checks. */
export const connections: WeakMap<Client, BuyerConnection> = new WeakMap();
