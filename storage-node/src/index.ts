export type {
  GroupOptions,
  GroupStatus,
  HeliaStorageOptions,
  NodeStatus,
  StorageService,
  StorageServiceOptions,
} from "@conun/sdk/internal/storage";
export { HeliaStorage } from "./helia-storage.ts";
export { createStorageService } from "./service.ts";
