import { app } from "./front-ends/app.ts";
import { gateway } from "./front-ends/gateway.ts";
import { executor, joblib, pythonMap } from "./front-ends/python.ts";
import { readme } from "./front-ends/readme.ts";
import { container } from "./kinds.ts";
import { cross } from "./lib/suite.ts";
import { inPool, noPool, stopped, tinyBudget } from "./scenarios.ts";

/** The cells with real processes that CI runs beside the simulated ones: containers and each front end once. */
export const CI_CELLS = [
  ...cross([stopped], [container]),
  ...cross([inPool], [readme]),
  ...cross([noPool], [pythonMap, executor, joblib, gateway]),
  ...cross([tinyBudget], [app]),
];
