export type {
  GroupMember,
  GroupOptions,
  GroupStatus,
  HeliaStorageOptions,
  NodeStatus,
  Retention,
  StorageLogger,
  StorageService,
  StorageServiceOptions,
} from "@conun/sdk/storage";
export { HeliaStorage } from "./helia-storage.ts";
export { createStorageService } from "./service.ts";
