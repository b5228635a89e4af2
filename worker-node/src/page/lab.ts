import { existsSync } from "node:fs";
import { isInvitation } from "@conun/sdk/members";
import { stakeWalletOf } from "../commands/stake-wallet.ts";
import type { LoadedConfig } from "../config/load.ts";
import type { RunStep } from "./owner-view.ts";

/** Undefined unless the worker has drawn its stake from an invitation, on the page or with `join`. */
export function labOf(loaded: LoadedConfig): RunStep["lab"] {
  // A fleet's coordinator needs the page with its nodes and its join code.
  if (loaded.config.fleet.enabled) return undefined;
  const hasJoined = isInvitation(loaded.values.network ?? "") && existsSync(stakeWalletOf(loaded).wallet);
  const url = hasJoined ? URL.parse(loaded.config.network) : null;
  return url === null ? undefined : { host: url.host };
}
