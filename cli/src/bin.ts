#!/usr/bin/env node
// What npm installs as `conun`: main.ts as one script, which the build puts beside this one, and whose compiled code is kept.
import module from "node:module";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { conunPaths } from "@conun/sdk/node";
import { launch } from "@conun/worker-node/internal/launch";

launch(fileURLToPath(import.meta.url), async () => {
  // Not in the folder for temporary files, where Node would keep it: other users can write there.
  module.enableCompileCache(join(conunPaths().cache, "node"));
  module.createRequire(import.meta.url)("./bundle.cjs");
});
