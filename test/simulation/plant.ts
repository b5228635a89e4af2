// For `node --import`: plants the fault that CONUN_PLANTED_FAULT names. No file changes.
import { registerHooks } from "node:module";
import { PLANTED_FAULTS } from "./planted-faults.ts";

const { file, right, wrong } = PLANTED_FAULTS[process.env.CONUN_PLANTED_FAULT];

registerHooks({
  load(url, context, next) {
    const loaded = next(url, context);
    return url.endsWith(`/${file}`) ? { ...loaded, source: String(loaded.source).replace(right, wrong) } : loaded;
  },
});
