// What the other packages of this repository share. It is not offered to users, and can change in any release.

export type { Packed } from "./image.ts";
export { splitOutput } from "./output.ts";
export { placesIn } from "./places.ts";
export { MATPLOTLIB } from "./python/pictures.ts";
export { PreparationFailed, runHere } from "./snapshot.ts";
export { type Snapshot, type SnapshotOptions, snapshotProgram } from "./snapshot-program.ts";
export { type Preparer, snapshotScript } from "./snapshot-script.ts";
