export { type TaskFiles, taskFiles } from "./output.ts";
export { type PackOptions, packProgram } from "./pack.ts";
export { type Script, type ScriptLanguage, scriptProgram } from "./script.ts";
