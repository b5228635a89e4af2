import { pocketWords as t } from "../text/wallet-pocket.ts";
import type { Connection } from "./connection.ts";
import type { Pocket } from "./pocket.ts";

/** A pocket as the account to use. */
export const accountOf = ({ address, node }: Pocket): Connection =>
  node ? { address, kind: "pocket", name: t.nodeName, node } : { address, kind: "pocket", name: t.name };
