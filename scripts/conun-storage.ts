// The storage process of a validator that runs from this checkout. It uses the tests' bundle if that is up to date, which
// starts in a fraction of the time. It builds none, because a service may not be allowed to write here.
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { isUnchanged } from "./bundle/stamp.ts";
import { at, ROOT } from "./lib/workspace.ts";

const bundle = at("cache", "conun-storage.cjs");
const isCurrent = existsSync(bundle) && isUnchanged(at("cache", "conun-storage.stamp"), ROOT);
if (isCurrent && !process.env.NODE_V8_COVERAGE) createRequire(import.meta.url)(bundle);
else await import("../network-node/src/member/storage-main.ts");
