// Like index.ts. It is separate because it loads ethers, which commands that only read their configuration do not need.

export {
  DIRECTORY_PATH,
  type Directory,
  type DirectoryMachine,
  type DirectoryUser,
  getDirectory,
} from "../access/directory.ts";
export { formerManagerOf } from "../requester/plan/pool-identity.ts";
export { type Metering, mayBePublicContainer, meteringOf } from "../runtimes/metering.ts";
export { fetchLiveness, sendHeartbeat } from "../storage/http/heartbeats.ts";
export { hasStopRequest, signerOfStop } from "../storage/http/stops.ts";
export {
  HEARTBEAT_SECONDS,
  type HeartbeatReport,
  type Liveness,
  MAX_ASKED_OPERATORS,
  signerOfHeartbeat,
} from "../storage/service/heartbeat.ts";
