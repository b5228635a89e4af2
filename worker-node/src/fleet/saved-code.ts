import { existsSync } from "node:fs";
import { join } from "node:path";
import { conunPaths } from "@conun/sdk/node";
import { hasOperator } from "../commands/operator.ts";
import type { LoadedConfig } from "../config/load.ts";

/** Where the machine's page keeps the code with which this machine joins a hub. */
export const savedCodeFile = (): string => join(conunPaths().config, "seat-code");

/** Whether `start`, and so a service, runs a seat here: the machine has a code, and no key of its own. */
export const isSavedSeat = (loaded: LoadedConfig): boolean => !hasOperator(loaded) && existsSync(savedCodeFile());
