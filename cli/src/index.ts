export { cliErrors } from "./errors.ts";
export { createProgram } from "./program.ts";
export { run } from "./run.ts";
