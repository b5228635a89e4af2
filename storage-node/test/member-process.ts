// A member of a group in a process of its own: prints where it listens.
import { createStorageService } from "@conun/storage-node";

const { dataDir, self, key, members } = JSON.parse(process.argv[2] ?? "");
const service = createStorageService({ dataDir, group: { self, key, members: () => members } });
await service.start();
process.stdout.write(`${service.url}\n`);
