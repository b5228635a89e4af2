export { ENGINES, type Engine, SCIENCE } from "./engines.ts";
export { isJunk, MOST_PACKED_BYTES } from "./files.ts";
export { missingIn } from "./missing.ts";
export { ownWords } from "./places.ts";
export { isEngine, languageOf, programOf, type ScriptOptions } from "./program.ts";
export { SCANNED_BYTES, SecretScan } from "./secrets.ts";
