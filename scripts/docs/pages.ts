import { apiPages } from "./api.ts";
import { benchmarksPage } from "./benchmarks/page.ts";
import { readmePage } from "./benchmarks/readme.ts";
import { commandGroupPages } from "./command-groups.ts";
import { errorsPage } from "./errors.ts";
import { eventsPage } from "./events.ts";
import { instructionsPage } from "./instructions.ts";
import { jobOptionsPage, pythonRequestPage } from "./job-options.ts";
import { loweringPage } from "./lowering.ts";
import { networksPage } from "./networks.ts";
import type { Page } from "./page.ts";
import { parametersPage } from "./parameters.ts";
import { conunPage, workerPage } from "./programs.ts";
import { publicApiPage } from "./public-api.ts";
import { scriptsPage } from "./scripts.ts";

/** The reference: pages that nobody writes by hand. */
export const PAGES: readonly Page[] = [
  conunPage,
  ...commandGroupPages,
  workerPage,
  jobOptionsPage,
  pythonRequestPage,
  errorsPage,
  eventsPage,
  ...apiPages,
  publicApiPage,
  instructionsPage,
  loweringPage,
  networksPage,
  parametersPage,
  benchmarksPage,
  readmePage,
  scriptsPage,
];
