/**
 * Files and folders. A node is a number: packed ones by their index, those that the program makes by the place of their
 * record in our memory, with the top bit set.
 */
import { EEXIST, EINVAL, EISDIR, ENAMETOOLONG, ENOENT, ENOSPC, ENOTDIR, ENOTEMPTY, EROFS, OK } from "./errno";
import * as image from "./image";
import { address, allocate, capacityFor, open, release } from "./memory";

export const ROOT: u32 = 0;
export const NONE: u32 = 0xffffffff;
const MADE: u32 = 0x80000000;

const LONGEST_NAME: u32 = 255;
/** As many as a ZIP archive can count. */
const MOST_MADE: u32 = 65535;
/** Where a packed node's record, and a packed name, are read to. */
const RECORD: u32 = 0;
const NAME: u32 = 64;
const FOLDERS: u32 = 448;
/** Records of the folders that can be written, by their number. */
const MOUNTS: u32 = 1280;
/** Lists of made nodes by folder and name. */
const BUCKETS: u32 = 2048;
const BUCKET_MASK: u32 = 1023;

/** A made node's record. Of files: content and its block's size. Of folders: first and last child. */
const KIND: u32 = 0;
const PARENT: u32 = 4;
const NAME_AT: u32 = 8;
const NAME_LENGTH: u32 = 12;
const CONTENT: u32 = 16;
const CAPACITY: u32 = 20;
const SIZE: u32 = 24;
const NEXT: u32 = 28;
const PREVIOUS: u32 = 32;
const SAME_BUCKET: u32 = 36;
const NUMBER: u32 = 40;
const OPENED: u32 = 44;
const RECORD_SIZE: u32 = 48;

let nodesAt: u32 = 0;
/** The packed node whose record was read last, plus one. */
let atHand: u32 = 0;
let lastNumber: u32 = 2;
/** Files and folders that the program made and did not remove. */
let made: u32 = 0;

/** What `find` found: the node or NONE, the folder that would hold it, and its name there. */
export let found: u32 = 0;
export let holder: u32 = 0;
export let nameAt: u32 = 0;
export let nameLength: u32 = 0;

/** To be called before anything else here; false if there is no memory. */
export function begin(): bool {
  if (nodesAt != 0) return true;
  if (!open()) return false;
  image.read(address(RECORD), image.NODES_AT, 4);
  nodesAt = load<u32>(address(RECORD));
  return true;
}

export function isMade(node: u32): bool {
  return node >= MADE;
}

/** Address of a made node's record. */
function record(node: u32): u32 {
  return address(node & ~MADE);
}

/** A number of a packed node's record; the last one asked for is at hand. */
function packed(node: u32, at: u32): u32 {
  if (node + 1 != atHand) {
    image.read(address(RECORD), nodesAt + node * image.NODE_SIZE, image.NODE_SIZE);
    atHand = node + 1;
  }
  return load<u32>(address(RECORD) + at);
}

export function isFolder(node: u32): bool {
  if (isMade(node)) return load<u32>(record(node), KIND) == image.FOLDER;
  const kind = packed(node, 0) & ~image.ALIAS;
  return kind == image.FOLDER || kind == image.MOUNT;
}

/** The number of the stream that a node stands for; NONE if it is none. */
export function streamOf(node: u32): u32 {
  if (isMade(node) || (packed(node, 0) & ~image.ALIAS) != image.DEVICE) return NONE;
  return packed(node, image.NODE_AT);
}

export function parentOf(node: u32): u32 {
  return isMade(node) ? load<u32>(record(node), PARENT) : packed(node, image.NODE_PARENT);
}

/** Bytes of a file; 0 of a folder. */
export function sizeOf(node: u32): u32 {
  if (isMade(node)) return load<u32>(record(node), SIZE);
  return isFolder(node) ? 0 : packed(node, image.NODE_CONTENT_SIZE);
}

// ---------------------------------------------------------------------------------------------------------- finding

/** Finds what a path names, from a folder on. Gives an error if something on the way is missing or no folder. */
export function find(from: u32, path: u32, length: u32): u32 {
  let at = path;
  const end = path + length;
  found = length != 0 && load<u8>(path) == 0x2f ? ROOT : from;
  nameLength = 0;
  if (length == 0) return ENOENT;
  while (true) {
    while (at < end && load<u8>(at) == 0x2f) at++;
    if (at == end) return found != NONE && load<u8>(end - 1) == 0x2f && !isFolder(found) ? ENOTDIR : OK;
    if (found == NONE) return ENOENT;
    if (!isFolder(found)) return ENOTDIR;
    const start = at;
    while (at < end && load<u8>(at) != 0x2f) at++;
    const size = at - start;
    if (size > LONGEST_NAME) return ENAMETOOLONG;
    const dots = size <= 2 && load<u8>(start) == 0x2e && load<u8>(at - 1) == 0x2e;
    nameLength = dots ? 0 : size;
    if (dots) {
      if (size == 2) found = parentOf(found);
      continue;
    }
    holder = found;
    nameAt = start;
    found = childOf(holder, start, size);
    if (found == NONE && holder == ROOT && image.asAtHome()) findElsewhere(start, size);
  }
}

/** Looks for a name in `/data`, and else in `/out`, where it would be made. */
function findElsewhere(name: u32, length: u32): void {
  store<u64>(address(FOLDERS), 0x74756f_61746164); // "data", "out"
  holder = childOf(ROOT, address(FOLDERS), 4);
  if (holder != NONE && isFolder(holder)) found = childOf(holder, name, length);
  if (found != NONE) return;
  holder = childOf(ROOT, address(FOLDERS) + 4, 3);
  if (holder == NONE) holder = ROOT;
  else found = childOf(holder, name, length);
}

function childOf(folder: u32, name: u32, length: u32): u32 {
  if (isMade(folder)) {
    let node = load<u32>(address(bucketOf(folder, name, length)));
    while (node != 0) {
      const at = record(node);
      if (load<u32>(at, PARENT) == folder && load<u32>(at, NAME_LENGTH) == length) {
        if (compare(address(load<u32>(at, NAME_AT)), length, name, length) == 0) return node;
      }
      node = load<u32>(at, SAME_BUCKET);
    }
    return NONE;
  }
  let low = packed(folder, image.NODE_AT);
  let high = low + packed(folder, image.NODE_CONTENT_SIZE);
  while (low < high) {
    const middle = (low + high) >> 1;
    const size = packedName(middle);
    const order = compare(address(NAME), size, name, length);
    if (order == 0) return mounted(middle);
    if (order < 0) low = middle + 1;
    else high = middle;
  }
  return NONE;
}

/** Reads a packed node's name to `NAME`; gives its length. */
function packedName(node: u32): u32 {
  const length = packed(node, image.NODE_NAME_LENGTH);
  image.read(address(NAME), packed(node, image.NODE_NAME_AT), length);
  return length;
}

/** Byte by byte; the shorter one first. */
function compare(left: u32, leftLength: u32, right: u32, rightLength: u32): i32 {
  const common = min(leftLength, rightLength);
  for (let at: u32 = 0; at < common; at++) {
    const difference = <i32>load<u8>(left + at) - <i32>load<u8>(right + at);
    if (difference != 0) return difference;
  }
  return <i32>leftLength - <i32>rightLength;
}

/** The node itself, or the folder that stands in its place. */
function mounted(node: u32): u32 {
  if ((packed(node, 0) & ~image.ALIAS) != image.MOUNT) return node;
  const place = MOUNTS + (packed(node, image.NODE_AT) << 2);
  let folder = load<u32>(address(place));
  if (folder == 0) {
    const parent = packed(node, image.NODE_PARENT);
    const block = allocate(RECORD_SIZE);
    if (block == 0) return NONE;
    memory.fill(address(block), 0, RECORD_SIZE);
    folder = block | MADE;
    store<u32>(address(block), image.FOLDER, KIND);
    store<u32>(address(block), parent, PARENT);
    store<u32>(address(place), folder);
  }
  return folder;
}

/** The folder of a number that can be written, if the program used it; else NONE. */
export function mountOf(number: u32): u32 {
  if (nodesAt == 0) return NONE;
  const folder = load<u32>(address(MOUNTS + (number << 2)));
  return folder == 0 ? NONE : folder;
}

// ---------------------------------------------------------------------------------------------------------- listing

/** The made node that `next` gave last; 0 once a folder has changed. */
let listed: u32 = 0;

/** What `next` found: the child, whose name is at `nameAt` for `nameLength` bytes. Gives the place to go on, or 0. */
export function next(folder: u32, after: u32): u32 {
  if (isMade(folder)) {
    const goesOn = listed != 0 && parentOf(listed) == folder && load<u32>(record(listed), NUMBER) == after;
    let node = goesOn ? listed : load<u32>(record(folder), CONTENT);
    while (node != 0 && load<u32>(record(node), NUMBER) <= after) node = load<u32>(record(node), NEXT);
    if (node == 0) return 0;
    listed = node;
    found = node;
    nameAt = address(load<u32>(record(node), NAME_AT));
    nameLength = load<u32>(record(node), NAME_LENGTH);
    return load<u32>(record(node), NUMBER);
  }
  const first = packed(folder, image.NODE_AT);
  const count = packed(folder, image.NODE_CONTENT_SIZE);
  // The two places before the first child are "." and "..".
  for (let index = after - 2; index < count; index++) {
    if ((packed(first + index, 0) & image.ALIAS) != 0) continue;
    found = first + index;
    nameLength = packedName(found);
    nameAt = address(NAME);
    return index + 3;
  }
  return 0;
}

// ---------------------------------------------------------------------------------------------------------- changing

function bucketOf(folder: u32, name: u32, length: u32): u32 {
  let hash = folder ^ 0x811c9dc5;
  for (let at: u32 = 0; at < length; at++) hash = (hash ^ load<u8>(name + at)) * 0x01000193;
  return BUCKETS + (((hash ^ (hash >> 15)) & BUCKET_MASK) << 2);
}

/** Makes what `find` did not find; `found` is it then. */
export function make(kind: u32): u32 {
  if (!isMade(holder)) return EROFS;
  const block = made == MOST_MADE ? 0 : allocate(RECORD_SIZE);
  if (block == 0) return ENOSPC;
  memory.fill(address(block), 0, RECORD_SIZE);
  const node = block | MADE;
  store<u32>(address(block), kind, KIND);
  const error = attach(node);
  if (error != OK) {
    release(block, RECORD_SIZE);
    return error;
  }
  made++;
  found = node;
  return OK;
}

/** Puts a node into `holder` under the name at `nameAt`. */
function attach(node: u32): u32 {
  listed = 0;
  const name = allocate(nameLength);
  if (name == 0) return ENOSPC;
  memory.copy(address(name), nameAt, nameLength);
  const at = record(node);
  store<u32>(at, holder, PARENT);
  store<u32>(at, name, NAME_AT);
  store<u32>(at, nameLength, NAME_LENGTH);
  store<u32>(at, ++lastNumber, NUMBER);
  const bucket = address(bucketOf(holder, nameAt, nameLength));
  store<u32>(at, load<u32>(bucket), SAME_BUCKET);
  store<u32>(bucket, node);
  const folder = record(holder);
  const last = load<u32>(folder, CAPACITY);
  store<u32>(at, 0, NEXT);
  store<u32>(at, last, PREVIOUS);
  if (last == 0) store<u32>(folder, node, CONTENT);
  else store<u32>(record(last), node, NEXT);
  store<u32>(folder, node, CAPACITY);
  return OK;
}

/** Takes a node out of its folder. */
function detach(node: u32): void {
  listed = 0;
  const at = record(node);
  const name = load<u32>(at, NAME_AT);
  const length = load<u32>(at, NAME_LENGTH);
  const parent = load<u32>(at, PARENT);
  let link = address(bucketOf(parent, address(name), length));
  while (load<u32>(link) != node) link = record(load<u32>(link)) + SAME_BUCKET;
  store<u32>(link, load<u32>(at, SAME_BUCKET));
  const before = load<u32>(at, PREVIOUS);
  const after = load<u32>(at, NEXT);
  if (before == 0) store<u32>(record(parent), after, CONTENT);
  else store<u32>(record(before), after, NEXT);
  if (after == 0) store<u32>(record(parent), before, CAPACITY);
  else store<u32>(record(after), before, PREVIOUS);
  release(name, length);
  store<u32>(at, 0, NAME_AT);
}

/** Removes the file or folder that was found. Its content stays as long as it is open. */
export function remove(folder: bool): u32 {
  const node = found;
  if (node == NONE) return ENOENT;
  if (isFolder(node) != folder) return folder ? ENOTDIR : EISDIR;
  if (!isMade(node) || !isMade(parentOf(node))) return EROFS;
  if (folder && load<u32>(record(node), CONTENT) != 0) return ENOTEMPTY;
  detach(node);
  if (load<u32>(record(node), OPENED) == 0) discard(node);
  return OK;
}

function discard(node: u32): void {
  const at = record(node);
  if (load<u32>(at, KIND) == image.FILE) release(load<u32>(at, CONTENT), load<u32>(at, CAPACITY));
  release(node & ~MADE, RECORD_SIZE);
  made--;
}

/** Counts who has a node open; a removed one goes with the last. */
export function hold(node: u32, change: i32): void {
  if (!isMade(node)) return;
  const at = record(node);
  const opened = load<u32>(at, OPENED) + change;
  store<u32>(at, opened, OPENED);
  if (opened == 0 && load<u32>(at, NAME_AT) == 0 && isMade(load<u32>(at, PARENT))) discard(node);
}

/** Gives the node another place: that of the last `find`, replacing what is there. */
export function rename(node: u32): u32 {
  if (!isMade(node) || !isMade(parentOf(node)) || !isMade(holder)) return EROFS;
  if (found == node) return OK;
  if (nameLength == 0) return EEXIST;
  for (let above = holder; isMade(above); above = parentOf(above)) if (above == node) return EINVAL;
  for (let above = parentOf(node); isMade(above); above = parentOf(above)) if (above == found) return ENOTEMPTY;
  if (found != NONE) {
    const error = remove(isFolder(node));
    if (error != OK) return error;
  }
  detach(node);
  return attach(node);
}

// ---------------------------------------------------------------------------------------------------------- content

/** Copies from a file to memory; the range lies inside of it. */
export function readFrom(node: u32, at: u32, to: u32, length: u32): void {
  if (isMade(node)) memory.copy(to, address(load<u32>(record(node), CONTENT)) + at, length);
  else image.read(to, packed(node, image.NODE_AT) + at, length);
}

/** Makes a file longer, with zeros, or shorter. False if there is no memory. */
export function resize(node: u32, size: u32): bool {
  const at = record(node);
  const before = load<u32>(at, SIZE);
  const capacity = load<u32>(at, CAPACITY);
  if (size > capacity) {
    const old = load<u32>(at, CONTENT);
    const block = allocate(size);
    if (block == 0) return false;
    memory.copy(address(block), address(old), before);
    release(old, capacity);
    store<u32>(at, block, CONTENT);
    store<u32>(at, capacityFor(size), CAPACITY);
  }
  if (size > before) memory.fill(address(load<u32>(at, CONTENT)) + before, 0, size - before);
  store<u32>(at, size, SIZE);
  return true;
}

/** Writes into a file, which grows if need be. */
export function writeTo(node: u32, at: u32, from: u32, length: u32): bool {
  if (at + length > sizeOf(node) && !resize(node, at + length)) return false;
  memory.copy(address(load<u32>(record(node), CONTENT)) + at, from, length);
  return true;
}

/** Address of a made file's content, of a made node's name, and of the node after it in its folder. */
export function contentOf(node: u32): u32 {
  return address(load<u32>(record(node), CONTENT));
}
export function firstOf(folder: u32): u32 {
  return load<u32>(record(folder), CONTENT);
}
export function nextOf(node: u32): u32 {
  return load<u32>(record(node), NEXT);
}
export function nameOf(node: u32): u32 {
  return address(load<u32>(record(node), NAME_AT));
}
export function nameLengthOf(node: u32): u32 {
  return load<u32>(record(node), NAME_LENGTH);
}
/** Two numbers that may be written when nothing else is done with a node any more. */
export function noteOf(node: u32, which: u32): u32 {
  return load<u32>(record(node) + (which << 2), SAME_BUCKET);
}
export function setNote(node: u32, which: u32, value: u32): void {
  store<u32>(record(node) + (which << 2), value, SAME_BUCKET);
}
