#!/usr/bin/env node
// What npm installs as `conun-worker`: main.ts as one script, which the build puts beside this one, and which takes less
// memory than its modules.
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";
import { launch } from "./launch/index.ts";

launch(fileURLToPath(import.meta.url), async () => createRequire(import.meta.url)("./bundle.cjs"));
