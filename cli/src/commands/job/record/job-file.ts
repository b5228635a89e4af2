import { join } from "node:path";
import { conunPaths } from "@conun/sdk/node";

type Ending =
  | "json"
  | "liars.json"
  | "retries.json"
  | "folder"
  | "source.json"
  | "table.json"
  | "rows.jsonl"
  | "table.sha256";

/** Where this machine keeps something about a job. */
export const jobFile = (jobId: string, ending: Ending): string =>
  join(conunPaths().data, "jobs", `${jobId.toLowerCase()}.${ending}`);
