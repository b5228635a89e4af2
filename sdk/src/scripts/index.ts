export { ENGINES, type Engine, type PypiFile, SCIENCE, type ScienceEngine } from "./engines.ts";
export { isJunk, MOST_PACKED_BYTES } from "./files.ts";
export { type Missing, missingIn } from "./missing.ts";
export { ownWords } from "./places.ts";
export { type Bundle, isEngine, languageOf, programOf, type ScienceFiles, type ScriptOptions } from "./program.ts";
export { type LikelySecret, SCANNED_BYTES, type SecretKind, SecretScan } from "./secrets.ts";
export { decodeText, encodingOf } from "./text.ts";
