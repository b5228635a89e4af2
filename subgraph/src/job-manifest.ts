import { BigInt, Bytes, crypto, dataSource, JSONValue, JSONValueKind, json, TypedMap } from "@graphprotocol/graph-ts";
import { JobManifest } from "../generated/schema";
import { LONGEST_CID } from "./ids";

/** Bytes of a manifest and characters of its texts, at most: as `sdk/src/storage/codec/manifest.ts` has them. */
const MAX_BYTES = 65_536;
const MAX_NAME = 200;
const MAX_DESCRIPTION = 10_000;
const MAX_MEDIA_TYPE = 200;
const VERSION = 3;

/** Reads a manifest of strangers: what is not one (docs/design/formats.md, section 7) leaves no entity. */
export function handleJobManifest(content: Bytes): void {
  if (content.length > MAX_BYTES) return;
  const parsed = json.try_fromBytes(content);
  if (parsed.isError) return;
  if (parsed.value.kind != JSONValueKind.OBJECT) return;
  const fields = parsed.value.toObject();
  const added = addedKeys(fields);
  const isCurrent = sizeAt(fields, "version") == VERSION;
  if (added < 0 || (!isCurrent && sizeAt(fields, "version") != (added == 0 ? 1 : 2))) return;
  const annotations = isCurrent ? annotationKeys(fields) : 0;
  if (fields.entries.length != 7 + added + annotations || textAt(fields, "kind", MAX_NAME) != "conun/job") return;
  const name = textAt(fields, "name", MAX_NAME);
  const description = textAt(fields, "description", MAX_DESCRIPTION);
  const program = objectOf(fields.get("program"), 2);
  const inputs = objectOf(fields.get("inputs"), 2);
  const outputs = objectOf(fields.get("outputs"), isCurrent && storesFiles(fields) ? 2 : 1);
  if (name === null || description === null || program === null || inputs === null || outputs === null) return;
  const programCid = textAt(program, "cid", LONGEST_CID);
  const inputsCid = textAt(inputs, "cid", LONGEST_CID);
  const mediaType = textAt(outputs, "mediaType", MAX_MEDIA_TYPE);
  if (programCid === null || inputsCid === null || mediaType === null) return;
  const programSize = sizeAt(program, "size");
  const inputsSize = sizeAt(inputs, "size");
  if (programSize < 0 || inputsSize < 0) return;
  const manifest = new JobManifest(dataSource.stringParam());
  manifest.digest = Bytes.fromByteArray(crypto.keccak256(content));
  manifest.name = name;
  manifest.description = description;
  manifest.programCid = programCid;
  manifest.programSize = BigInt.fromI64(programSize);
  manifest.inputsCid = inputsCid;
  manifest.inputsSize = BigInt.fromI64(inputsSize);
  manifest.mediaType = mediaType;
  manifest.save();
}

/** How many of the optional keys of version 2 a manifest has; -1 if one has a value of the wrong kind. They are not indexed. */
function addedKeys(fields: TypedMap<string, JSONValue>): i32 {
  const blobs = fields.get("blobs");
  const exclude = fields.get("exclude");
  const envelope = fields.get("envelope");
  if (blobs !== null && blobs.kind != JSONValueKind.ARRAY) return -1;
  if (exclude !== null && exclude.kind != JSONValueKind.ARRAY) return -1;
  if (envelope !== null && envelope.kind != JSONValueKind.STRING && objectOf(envelope, 2) === null) return -1;
  return (blobs === null ? 0 : 1) + (exclude === null ? 0 : 1) + (envelope === null ? 0 : 1);
}

/** How many annotations a manifest has. They are not indexed, so their values are not checked. */
function annotationKeys(fields: TypedMap<string, JSONValue>): i32 {
  const keys = ["confidence", "seed", "retryOf", "rerun", "seal", "continues"];
  let count = 0;
  for (let i = 0; i < keys.length; i++) {
    if (fields.isSet(keys[i])) count++;
  }
  return count;
}

function storesFiles(fields: TypedMap<string, JSONValue>): boolean {
  const outputs = objectOf(fields.get("outputs"), 2);
  if (outputs === null) return false;
  const value = outputs.get("storesFiles");
  if (value === null || value.kind != JSONValueKind.BOOL) return false;
  return value.toBool();
}

/** An object with so many keys, or null. */
function objectOf(value: JSONValue | null, keys: i32): TypedMap<string, JSONValue> | null {
  if (value === null || value.kind != JSONValueKind.OBJECT) return null;
  const fields = value.toObject();
  return fields.entries.length == keys ? fields : null;
}

/** A text of at most so many characters, or null. */
function textAt(fields: TypedMap<string, JSONValue>, key: string, longest: i32): string | null {
  const value = fields.get(key);
  if (value === null || value.kind != JSONValueKind.STRING) return null;
  const text = value.toString();
  return charactersOf(text) <= longest ? text : null;
}

/** Of a character that takes two places, the second one is not counted. */
function charactersOf(text: string): i32 {
  let count = 0;
  for (let i = 0; i < text.length; i++) {
    if ((text.charCodeAt(i) & 0xfc00) != 0xdc00) count++;
  }
  return count;
}

/** A whole number from zero on, or -1. Every number of JSON can be read as a float, but not as a whole number. */
function sizeAt(fields: TypedMap<string, JSONValue>, key: string): i64 {
  const value = fields.get(key);
  if (value === null || value.kind != JSONValueKind.NUMBER) return -1;
  const size = value.toF64();
  return size >= 0 && size <= f64.MAX_SAFE_INTEGER && Math.floor(size) == size ? (size as i64) : -1;
}
