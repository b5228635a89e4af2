export type { Packed } from "./image.ts";
export { splitOutput, type TaskFiles, taskFiles } from "./output.ts";
export { type PackOptions, packProgram } from "./pack.ts";
export { placesIn } from "./places.ts";
export { MATPLOTLIB } from "./python/pictures.ts";
export { type Script, type ScriptLanguage, scriptProgram } from "./script.ts";
export { PreparationFailed, type RunPreparation, runHere } from "./snapshot.ts";
export { type Snapshot, type SnapshotOptions, snapshotProgram } from "./snapshot-program.ts";
export { type Preparer, type SnapshotEngine, type SnapshotScript, snapshotScript } from "./snapshot-script.ts";
