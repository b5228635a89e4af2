import { app } from "./front-ends/app.ts";
import { gateway } from "./front-ends/gateway.ts";
import { executor, joblib, pythonMap } from "./front-ends/python.ts";
import { readme } from "./front-ends/readme.ts";
import { container, encrypted, long, pipeline, short } from "./kinds.ts";
import { cross } from "./lib/suite.ts";
import {
  deathAfterCommit,
  lateStorageOutage,
  noPool,
  requesterKilled,
  stopped,
  tinyBudget,
  wrongResults,
} from "./scenarios.ts";

/** The cells that CI runs, in the files `ci-NAME.heavy.test.ts`: each guarantee, kind and front end at least once. */
export const CI_CELLS = {
  workers: [...cross([wrongResults], [readme]), ...cross([deathAfterCommit], [encrypted])],
  outages: [...cross([requesterKilled], [short]), ...cross([lateStorageOutage], [pipeline])],
  users: [
    ...cross([stopped], [long, container]),
    ...cross([noPool], [pythonMap, executor, joblib, gateway]),
    ...cross([tinyBudget], [app]),
  ],
};
