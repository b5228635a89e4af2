// How a validator starts its storage process, and what the two send each other: one JSON line per message, on the process's
// standard input and output.
import { isSea } from "node:sea";
import { fileURLToPath } from "node:url";
import type {
  GroupMember,
  GroupOptions,
  GroupStatus,
  RelayNetwork,
  StorageErrorCode,
  StorageService,
} from "@conun/sdk/internal/storage";
import type { Logger } from "../log.ts";

/** First argument that makes a single executable the storage process. */
export const STORAGE_PROCESS = ":storage";
const HEAP_LIMIT = "--max-old-space-size=512";

/** Arguments that make this Node run the storage process. A single executable has the code in itself. */
export function storageArguments(): string[] {
  if (isSea()) return [`--node-options=${HEAP_LIMIT}`, STORAGE_PROCESS];
  const beside = (file: string): string => fileURLToPath(new URL(file, import.meta.url));
  return import.meta.url.endsWith(".ts")
    ? [HEAP_LIMIT, "--conditions=conun-source", beside("../../../scripts/conun-storage.ts")]
    : [HEAP_LIMIT, beside("./storage-main.js")];
}

export interface StorageSettings {
  readonly dataDir: string;
  readonly httpPort: number;
  readonly publicUrl: string;
  /** The validator's gateway on this machine. */
  readonly gatewayUrl?: string;
  readonly quotaBytes: number;
  readonly group: Pick<GroupOptions, "self" | "key" | "keeperKey">;
}

export type ToStorage =
  | { readonly kind: "start"; readonly settings: StorageSettings }
  | { readonly kind: "members"; readonly members: readonly GroupMember[] }
  | { readonly kind: "network"; readonly network: RelayNetwork }
  | { readonly kind: "access"; readonly isOpen: boolean }
  | { readonly kind: "collect" };

export type FromStorage =
  | { readonly kind: "started"; readonly peerId: string; readonly keeper: StorageService["keeper"] }
  | { readonly kind: "failed"; readonly code?: StorageErrorCode; readonly message: string; readonly hint?: string }
  | { readonly kind: "status"; readonly group: GroupStatus | undefined }
  | { readonly kind: "collected"; readonly error?: string }
  | { readonly kind: "log"; readonly level: keyof Logger; readonly message: string; readonly fields: Fields };

type Fields = Parameters<Logger["info"]>[1];
