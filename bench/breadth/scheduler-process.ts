// A scheduler with its database at the path of the first argument. It sends its URL to its parent, and ends with it.
import { Database } from "../../network-node/src/scheduler/database.ts";
import { serveScheduler } from "../../network-node/test/lib/scheduler-sockets.ts";

const { url } = await serveScheduler(new Database(process.argv[2] as string), (error) => {
  throw error;
});
process.on("disconnect", () => process.exit()).send?.(url);
