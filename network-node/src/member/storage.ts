import { createStorageService, type StorageService } from "@conun/storage-node";
import { dataPath, type MemberFolder } from "../folder/folder.ts";
import { portsOf, urlOf } from "../folder/settings.ts";
import type { Logger } from "../log.ts";

/** Starts a member's storage service; others reach it through the gateway. */
export async function startStorage(folder: MemberFolder, logger: Logger): Promise<StorageService> {
  const { settings } = folder;
  const service = createStorageService({
    dataDir: dataPath(folder, "storage"),
    httpPort: portsOf(settings).storage,
    publicUrl: `${urlOf(settings)}/storage`,
    quotaBytes: settings.storage_gib * 2 ** 30,
    keeper: true,
    logger: { ...logger, info: logger.debug },
  });
  await service.start();
  return service;
}
