// Where a single executable begins: it is `conun`, `conun-worker` where it is called so, and the processes that these
// start beside themselves.
import { basename } from "node:path";
import { runInThisContext } from "node:vm";
import { EVAL } from "../../cli/src/eval.ts";
import { STORAGE_PROCESS } from "../../network-node/src/member/storage-entry.ts";
import { EXECUTOR } from "../../vm/src/pool/entry.ts";

/** Windows passes a name as it was typed, in any case. */
const isWorker = (path: string): boolean => basename(path).toLowerCase().startsWith("conun-worker");

const [, called = "", part, code = ""] = process.argv;
if (part === EXECUTOR) {
  process.argv.splice(2, 1);
  void import("../../vm/src/pool/executor.ts");
} else if (part === EVAL) runInThisContext(code);
else if (part === STORAGE_PROCESS) void import("../../network-node/src/member/storage-main.ts");
else if (isWorker(called)) void import("../../worker-node/src/main.ts");
else void import("../../cli/src/main.ts");
