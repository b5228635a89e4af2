// Containers and private jobs on `conun dev --containers`: `pnpm bench containers [start] [job] [edit] [private] [image]`.
import { editRows } from "./containers/edit.ts";
import { imageRows } from "./containers/image.ts";
import { jobRows } from "./containers/job.ts";
import { privateRows } from "./containers/private.ts";
import { startRows } from "./containers/start.ts";
import { runParts } from "./lib/parts.ts";
import type { Bench } from "./lib/report.ts";

const PARTS = { start: startRows, job: jobRows, edit: editRows, private: privateRows, image: imageRows };

export const run: Bench = (context) => runParts(context.args, Object.entries(PARTS), context);
