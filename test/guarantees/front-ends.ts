// The front ends. One that is added to `FRONT_ENDS` gets the scenarios with wrong results and with options.
import { app } from "./front-ends/app.ts";
import { gateway } from "./front-ends/gateway.ts";
import { executor, joblib, pythonMap } from "./front-ends/python.ts";
import { readme } from "./front-ends/readme.ts";
import type { Subject } from "./lib/subject.ts";

/** Beside the command line and pipeline files, which the kinds of job run through. */
export const FRONT_ENDS: readonly Subject[] = [readme, pythonMap, executor, joblib, app, gateway];
