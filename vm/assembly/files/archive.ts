/**
 * What the program left in its output folder, behind what it printed: a ZIP archive, uncompressed. Readers of ZIP look
 * for its end, so that the whole output can be opened as one, whatever stands in front.
 */
import { OK } from "./errno";
import { address } from "./memory";
import * as tree from "./tree";
import { fd_write } from "../wasi";

const STDOUT: u32 = 1;
const OUTPUT: u32 = 0;
/** Where one write is described, where a header is written, and where the checksums' table stands. */
const VECTOR: u32 = 512;
const DONE: u32 = 520;
const HEADER: u32 = 528;
const TABLE: u32 = 22528;

const LOCAL: u32 = 0x04034b50;
const CENTRAL: u32 = 0x02014b50;
const END: u32 = 0x06054b50;
const VERSION: u32 = 20;
const UTF8_NAMES: u32 = 0x0800;
/** 2000-01-01, where the program's clock stands. */
const DATE: u32 = 0x2821;
const IS_FOLDER: u32 = 0x10;

/** Notes of a node: where its entry begins, and the checksum of its content. */
const ENTRY_AT: u32 = 0;
const CHECKSUM: u32 = 1;

/** Bytes that went to standard output. */
let written: u32 = 0;

/** Standard output, counted. */
export function print(vectors: u32, count: u32, done: u32): u32 {
  const error = fd_write(STDOUT, vectors, count, done);
  if (error == OK) written += load<u32>(done);
  return error;
}

export function put(from: u32, length: u32): void {
  store<u32>(address(VECTOR), from);
  store<u32>(address(VECTOR), length, 4);
  print(address(VECTOR), 1, address(DONE));
}

/** Writes the archive, if there is anything to put into it. */
export function finish(): void {
  const folder = tree.mountOf(OUTPUT);
  if (folder == tree.NONE || tree.firstOf(folder) == 0) return;
  makeTable();
  for (let node = tree.firstOf(folder); node != 0; node = after(node, folder)) writeEntry(node, folder);
  const directory = written;
  let count: u16 = 0;
  for (let node = tree.firstOf(folder); node != 0; node = after(node, folder)) {
    writeCentral(node, folder);
    count++;
  }
  const at = address(HEADER);
  store<u32>(at, END);
  store<u32>(at, 0, 4);
  store<u16>(at, count, 8);
  store<u16>(at, count, 10);
  store<u32>(at, written - directory, 12);
  store<u32>(at, directory, 16);
  // The comment, "/out", tells this archive from one that a program printed itself.
  store<u16>(at, 4, 20);
  store<u32>(at, 0x74756f2f, 22);
  put(at, 26);
}

/** The next node of all below `top`, folders before what they hold; 0 behind the last. */
function after(node: u32, top: u32): u32 {
  if (tree.isFolder(node) && tree.firstOf(node) != 0) return tree.firstOf(node);
  let at = node;
  while (at != top) {
    const next = tree.nextOf(at);
    if (next != 0) return next;
    at = tree.parentOf(at);
  }
  return 0;
}

function pathLength(node: u32, top: u32): u32 {
  let length: u32 = tree.isFolder(node) ? 1 : 0;
  for (let at = node; at != top; at = tree.parentOf(at)) length += tree.nameLengthOf(at) + (at == node ? 0 : 1);
  return length;
}

/** Writes the path below `top`. */
function writePath(node: u32, top: u32): void {
  const parent = tree.parentOf(node);
  if (parent != top) writePath(parent, top);
  put(tree.nameOf(node), tree.nameLengthOf(node));
  if (!tree.isFolder(node)) return;
  store<u8>(address(HEADER), 0x2f);
  put(address(HEADER), 1);
}

/** The fields that both headers have, from the version on. */
function writeFields(at: u32, node: u32, length: u32): void {
  const size = tree.isFolder(node) ? 0 : tree.sizeOf(node);
  store<u16>(at, <u16>VERSION);
  store<u16>(at, <u16>UTF8_NAMES, 2);
  store<u32>(at, 0, 4);
  store<u16>(at, <u16>DATE, 8);
  store<u32>(at, tree.noteOf(node, CHECKSUM), 10);
  store<u32>(at, size, 14);
  store<u32>(at, size, 18);
  store<u32>(at, length, 22);
}

function writeEntry(node: u32, top: u32): void {
  const isFolder = tree.isFolder(node);
  tree.setNote(node, ENTRY_AT, written);
  tree.setNote(node, CHECKSUM, isFolder ? 0 : checksum(tree.contentOf(node), tree.sizeOf(node)));
  const length = pathLength(node, top);
  const at = address(HEADER);
  store<u32>(at, LOCAL);
  writeFields(at + 4, node, length);
  put(at, 30);
  writePath(node, top);
  if (!isFolder) put(tree.contentOf(node), tree.sizeOf(node));
}

function writeCentral(node: u32, top: u32): void {
  const length = pathLength(node, top);
  const at = address(HEADER);
  store<u32>(at, CENTRAL);
  store<u16>(at, <u16>VERSION, 4);
  writeFields(at + 6, node, length);
  store<u64>(at, 0, 30);
  store<u32>(at, tree.isFolder(node) ? IS_FOLDER : 0, 38);
  store<u32>(at, tree.noteOf(node, ENTRY_AT), 42);
  put(at, 46);
  writePath(node, top);
}

// --------------------------------------------------------------------------------------------------------- CRC-32

function makeTable(): void {
  for (let byte: u32 = 0; byte < 256; byte++) {
    let value = byte;
    for (let bit = 0; bit < 8; bit++) value = (value >> 1) ^ (0xedb88320 & (0 - (value & 1)));
    store<u32>(address(TABLE) + (byte << 2), value);
  }
}

function checksum(at: u32, length: u32): u32 {
  const values = address(TABLE);
  let sum: u32 = 0xffffffff;
  const end = at + length;
  for (; at < end; at++) sum = (sum >> 8) ^ load<u32>(values + (((sum ^ load<u8>(at)) & 0xff) << 2));
  return ~sum;
}
