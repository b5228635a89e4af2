/**
 * Files for programs that are packed with some: WASI's functions about descriptors and paths. Below `/` stand the packed
 * files, which can be read, and two folders that can be written: `/out`, which is the task's output, and `/tmp`.
 * Linked into programs by `src/pack/`; after a change run: node vm/scripts/generate.ts
 */
import { finish, print } from "./archive";
import * as descriptors from "./descriptors";
import { EBADF, EEXIST, EFBIG, EINVAL, EISDIR, ENOENT, ENOSPC, ENOTDIR, ENOTSUP, EROFS, ESPIPE, EXDEV, OK } from "./errno";
import * as image from "./image";
import { address } from "./memory";
import * as tree from "./tree";
import * as wasi from "../wasi";

export { memory_grow, memory_size } from "./memory";

// @ts-expect-error: a decorator of AssemblyScript
@external("base", "_start")
declare function program_start(): void;

const STDOUT: u32 = 1;
/** Place for a few numbers of a call. */
const SCRATCH: u32 = 384;

/** 2000-01-01T00:00:00Z in nanoseconds: every file is as old as the program's clock says that it is now. */
const TIME: u64 = 946684800000000000;
const LARGEST: u64 = 0x3fff0000;

const TYPE_DEVICE: u8 = 2;
const TYPE_FOLDER: u8 = 3;
const TYPE_FILE: u8 = 4;
const RIGHT_READ: u64 = 1 << 1;
export const RIGHT_WRITE: u64 = 1 << 6;
const ALL_RIGHTS: u64 = 0x1fffffff;
const FDFLAG_APPEND: u16 = 1;
export const CREATE: u32 = 1;
const DIRECTORY: u32 = 2;
const EXCLUSIVE: u32 = 4;
const TRUNCATE: u32 = 8;

/** What the linker puts before the program's beginning. */
// @ts-expect-error: a decorator of AssemblyScript
@external("pack", "prepare")
declare function prepare(): void;

export function _start(): void {
  prepare();
  program_start();
  finish();
}

export function proc_exit(code: u32): void {
  finish();
  wasi.proc_exit(code);
}

export function clock_time_get(clock: u32, precision: u64, at: u32): u32 {
  const error = wasi.clock_time_get(clock, precision, at);
  if (error == OK && clock != 0 && image.asAtHome()) store<u64>(at, load<u64>(at) + image.UPTIME);
  return error;
}

// ---------------------------------------------------------------------------------------- arguments and environment

let headerRead = false;
let argumentCount: u32 = 0;
let argumentsAt: u32 = 0;
let argumentsLength: u32 = 0;
let variableCount: u32 = 0;
let variablesAt: u32 = 0;
let variablesLength: u32 = 0;

/** Reads the header by way of memory that the caller offers: eight bytes. */
function readHeader(by: u32): void {
  if (headerRead) return;
  headerRead = true;
  argumentCount = headerNumber(by, image.ARGUMENT_COUNT);
  argumentsAt = headerNumber(by, image.ARGUMENTS_AT);
  argumentsLength = headerNumber(by, image.ARGUMENTS_LENGTH);
  variableCount = headerNumber(by, image.VARIABLE_COUNT);
  variablesAt = headerNumber(by, image.VARIABLES_AT);
  variablesLength = headerNumber(by, image.VARIABLES_LENGTH);
}

function headerNumber(by: u32, at: u32): u32 {
  image.read(by, at, 4);
  return load<u32>(by);
}

/** The packed arguments stand in the place of the task's first one, the name of the program. */
export function args_sizes_get(countAt: u32, sizeAt: u32): u32 {
  readHeader(countAt);
  const error = wasi.args_sizes_get(countAt, sizeAt);
  if (error != OK || argumentCount == 0) return error;
  const own = load<u32>(countAt);
  store<u32>(countAt, argumentCount + (own == 0 ? 0 : own - 1));
  store<u32>(sizeAt, load<u32>(sizeAt) + argumentsLength);
  return OK;
}

export function args_get(pointers: u32, text: u32): u32 {
  readHeader(pointers);
  if (argumentCount == 0) return wasi.args_get(pointers, text);
  const error = wasi.args_get(pointers + ((argumentCount - 1) << 2), text + argumentsLength);
  if (error == OK) writeTexts(argumentCount, argumentsAt, argumentsLength, pointers, text);
  return error;
}

export function environ_sizes_get(countAt: u32, sizeAt: u32): u32 {
  readHeader(countAt);
  store<u32>(countAt, variableCount);
  store<u32>(sizeAt, variablesLength);
  return OK;
}

export function environ_get(pointers: u32, text: u32): u32 {
  if (variableCount != 0) writeTexts(variableCount, variablesAt, variablesLength, pointers, text);
  return OK;
}

/** Copies texts that end with a zero each, and writes where each begins. */
function writeTexts(count: u32, from: u32, length: u32, pointers: u32, text: u32): void {
  image.read(text, from, length);
  let at = text;
  for (let index: u32 = 0; index < count; index++) {
    store<u32>(pointers + (index << 2), at);
    while (load<u8>(at) != 0) at++;
    at++;
  }
}

// ------------------------------------------------------------------------------------------------------ descriptors

/** The node of a descriptor, if it is a file that is open for this; else NONE, and `refusal` says why. */
let refusal: u32 = 0;
function fileFor(fd: u32, flag: u32): u32 {
  const node = descriptors.nodeOf(fd);
  refusal = EBADF;
  if (node == tree.NONE) return tree.NONE;
  if (tree.isFolder(node)) {
    refusal = EISDIR;
    return tree.NONE;
  }
  return (descriptors.flagsOf(fd) & flag) != 0 ? node : tree.NONE;
}

/** The stream that a descriptor stands for; from 3 on it is nothing, NONE if it is a file or a folder. */
function streamOf(fd: u32): u32 {
  if (fd < descriptors.FIRST) return fd;
  const node = descriptors.nodeOf(fd);
  return node == tree.NONE ? tree.NONE : tree.streamOf(node);
}

function none(done: u32): u32 {
  store<u32>(done, 0);
  return OK;
}

export function fd_read(fd: u32, vectors: u32, count: u32, done: u32): u32 {
  const stream = streamOf(fd);
  if (stream != tree.NONE) return stream < descriptors.FIRST ? wasi.fd_read(stream, vectors, count, done) : none(done);
  const node = fileFor(fd, descriptors.READS);
  if (node == tree.NONE) return refusal;
  const place = descriptors.placeOf(fd);
  const length = scatter(node, place, vectors, count);
  descriptors.setPlace(fd, place + length);
  store<u32>(done, length);
  return OK;
}

export function fd_pread(fd: u32, vectors: u32, count: u32, place: u64, done: u32): u32 {
  const stream = streamOf(fd);
  if (stream != tree.NONE) return stream < descriptors.FIRST ? ESPIPE : none(done);
  const node = fileFor(fd, descriptors.READS);
  if (node == tree.NONE) return refusal;
  store<u32>(done, place > LARGEST ? 0 : scatter(node, <u32>place, vectors, count));
  return OK;
}

/** Reads from a place on into the program's buffers, as far as the file goes. */
function scatter(node: u32, from: u32, vectors: u32, count: u32): u32 {
  const size = tree.sizeOf(node);
  let at = from;
  for (let index: u32 = 0; index < count && at < size; index++) {
    const length = min(load<u32>(vectors + (index << 3), 4), size - at);
    tree.readFrom(node, at, load<u32>(vectors + (index << 3)), length);
    at += length;
  }
  return at - from;
}

export function fd_write(fd: u32, vectors: u32, count: u32, done: u32): u32 {
  const stream = streamOf(fd);
  if (stream == STDOUT) return print(vectors, count, done);
  if (stream < descriptors.FIRST) return wasi.fd_write(stream, vectors, count, done);
  if (stream != tree.NONE) return swallow(vectors, count, done);
  const node = fileFor(fd, descriptors.WRITES);
  if (node == tree.NONE) return refusal;
  const place = (descriptors.flagsOf(fd) & descriptors.APPENDS) != 0 ? tree.sizeOf(node) : descriptors.placeOf(fd);
  const error = gather(node, place, vectors, count, done);
  if (error == OK) descriptors.setPlace(fd, place + load<u32>(done));
  return error;
}

/** Takes all, and keeps nothing. */
function swallow(vectors: u32, count: u32, done: u32): u32 {
  let length: u32 = 0;
  for (let index: u32 = 0; index < count; index++) length += load<u32>(vectors + (index << 3), 4);
  store<u32>(done, length);
  return OK;
}

export function fd_pwrite(fd: u32, vectors: u32, count: u32, place: u64, done: u32): u32 {
  const stream = streamOf(fd);
  if (stream != tree.NONE) return stream < descriptors.FIRST ? ESPIPE : swallow(vectors, count, done);
  const node = fileFor(fd, descriptors.WRITES);
  if (node == tree.NONE) return refusal;
  return place > LARGEST ? EFBIG : gather(node, <u32>place, vectors, count, done);
}

function gather(node: u32, from: u32, vectors: u32, count: u32, done: u32): u32 {
  let at = from;
  for (let index: u32 = 0; index < count; index++) {
    const length = load<u32>(vectors + (index << 3), 4);
    if (<u64>at + length > LARGEST) return EFBIG;
    if (length != 0 && !tree.writeTo(node, at, load<u32>(vectors + (index << 3)), length)) return ENOSPC;
    at += length;
  }
  store<u32>(done, at - from);
  return OK;
}

/** In `/dev/null` every place is its beginning. */
export function fd_seek(fd: u32, offset: i64, whence: u32, at: u32): u32 {
  const stream = streamOf(fd);
  if (stream < descriptors.FIRST) return ESPIPE;
  if (stream != tree.NONE) {
    store<u64>(at, 0);
    return OK;
  }
  const node = descriptors.nodeOf(fd);
  if (node == tree.NONE) return EBADF;
  if (whence > 2) return EINVAL;
  const from: i64 = whence == 0 ? 0 : whence == 1 ? descriptors.placeOf(fd) : tree.sizeOf(node);
  const place = from + offset;
  if (place < 0 || place > <i64>LARGEST) return EINVAL;
  descriptors.setPlace(fd, <u32>place);
  store<u64>(at, place);
  return OK;
}

export function fd_tell(fd: u32, at: u32): u32 {
  return fd_seek(fd, 0, 1, at);
}

export function fd_close(fd: u32): u32 {
  return fd < descriptors.FIRST ? OK : descriptors.close(fd);
}

export function fd_renumber(from: u32, to: u32): u32 {
  return from < descriptors.FIRST || to < descriptors.FIRST ? ENOTSUP : descriptors.renumber(from, to);
}

/** What needs no more than an open descriptor. */
function opened(fd: u32): u32 {
  return fd < descriptors.FIRST || descriptors.nodeOf(fd) != tree.NONE ? OK : EBADF;
}
export function fd_sync(fd: u32): u32 {
  return opened(fd);
}
export function fd_datasync(fd: u32): u32 {
  return opened(fd);
}
export function fd_fdstat_set_rights(fd: u32, _rights: u64, _inheriting: u64): u32 {
  return opened(fd);
}
export function fd_advise(fd: u32, _offset: u64, _length: u64, _advice: u32): u32 {
  return fd < descriptors.FIRST ? ESPIPE : opened(fd);
}
export function fd_filestat_set_times(fd: u32, _access: u64, _change: u64, _flags: u32): u32 {
  return fd < descriptors.FIRST ? ESPIPE : opened(fd);
}

export function fd_allocate(fd: u32, offset: u64, length: u64): u32 {
  if (streamOf(fd) != tree.NONE) return ESPIPE;
  const node = fileFor(fd, descriptors.WRITES);
  if (node == tree.NONE) return refusal;
  if (offset > LARGEST || length > LARGEST - offset) return EFBIG;
  const size = <u32>(offset + length);
  return size <= tree.sizeOf(node) || tree.resize(node, size) ? OK : ENOSPC;
}

export function fd_filestat_set_size(fd: u32, size: u64): u32 {
  if (streamOf(fd) != tree.NONE) return ESPIPE;
  const node = fileFor(fd, descriptors.WRITES);
  if (node == tree.NONE) return refusal;
  if (size > LARGEST) return EFBIG;
  return tree.resize(node, <u32>size) ? OK : ENOSPC;
}

export function fd_fdstat_get(fd: u32, at: u32): u32 {
  if (fd < descriptors.FIRST) return wasi.fd_fdstat_get(fd, at);
  const node = descriptors.nodeOf(fd);
  if (node == tree.NONE) return EBADF;
  const flags = descriptors.flagsOf(fd);
  memory.fill(at, 0, 24);
  store<u8>(at, typeOf(node));
  store<u16>(at, (flags & descriptors.APPENDS) != 0 ? FDFLAG_APPEND : 0, 2);
  store<u64>(at, ALL_RIGHTS, 8);
  store<u64>(at, ALL_RIGHTS, 16);
  return OK;
}

export function fd_fdstat_set_flags(fd: u32, flags: u32): u32 {
  if (fd < descriptors.FIRST) return OK;
  if (descriptors.nodeOf(fd) == tree.NONE) return EBADF;
  const kept = descriptors.flagsOf(fd) & ~descriptors.APPENDS;
  descriptors.setFlags(fd, kept | ((flags & FDFLAG_APPEND) != 0 ? descriptors.APPENDS : 0));
  return OK;
}

export function fd_filestat_get(fd: u32, at: u32): u32 {
  if (fd < descriptors.FIRST) return wasi.fd_filestat_get(fd, at);
  const node = descriptors.nodeOf(fd);
  if (node == tree.NONE) return EBADF;
  describe(node, at);
  return OK;
}

function typeOf(node: u32): u8 {
  if (tree.isFolder(node)) return TYPE_FOLDER;
  return tree.streamOf(node) == tree.NONE ? TYPE_FILE : TYPE_DEVICE;
}

/** Device 1, the node's number plus one, type, one link, size, times. */
function describe(node: u32, at: u32): void {
  store<u64>(at, 1);
  store<u64>(at, <u64>node + 1, 8);
  store<u64>(at, typeOf(node), 16);
  store<u64>(at, 1, 24);
  store<u64>(at, tree.sizeOf(node), 32);
  store<u64>(at, TIME, 40);
  store<u64>(at, TIME, 48);
  store<u64>(at, TIME, 56);
}

// ---------------------------------------------------------------------------------------------------------- folders

export function fd_prestat_get(fd: u32, at: u32): u32 {
  if (fd != descriptors.FIRST) return EBADF;
  store<u32>(at, 0);
  store<u32>(at, 1, 4);
  return OK;
}

export function fd_prestat_dir_name(fd: u32, path: u32, length: u32): u32 {
  if (fd != descriptors.FIRST) return EBADF;
  if (length != 0) store<u8>(path, 0x2f);
  return OK;
}

/** Entries as far as they fit; the last one may be cut, as readers know. */
export function fd_readdir(fd: u32, buffer: u32, length: u32, cookie: u64, usedAt: u32): u32 {
  const folder = descriptors.nodeOf(fd);
  if (folder == tree.NONE) return EBADF;
  if (!tree.isFolder(folder)) return ENOTDIR;
  let place = <u32>cookie;
  let used: u32 = 0;
  const entry = address(SCRATCH);
  while (used < length) {
    let node = folder;
    let name = entry + 24;
    let size = place + 1;
    if (place < 2) {
      if (place == 1) node = tree.parentOf(folder);
      store<u16>(name, 0x2e2e);
      place++;
    } else {
      place = tree.next(folder, place);
      if (place == 0) break;
      node = tree.found;
      name = tree.nameAt;
      size = tree.nameLength;
    }
    store<u64>(entry, place);
    store<u64>(entry, <u64>node + 1, 8);
    store<u32>(entry, size, 16);
    store<u32>(entry, typeOf(node), 20);
    const head = min<u32>(24, length - used);
    memory.copy(buffer + used, entry, head);
    used += head;
    const rest = min(size, length - used);
    memory.copy(buffer + used, name, rest);
    used += rest;
  }
  store<u32>(usedAt, used);
  return OK;
}

// ------------------------------------------------------------------------------------------------------------ paths

function find(fd: u32, path: u32, length: u32): u32 {
  const from = descriptors.nodeOf(fd);
  return from == tree.NONE ? EBADF : tree.find(from, path, length);
}

export function path_open(
  fd: u32,
  _lookup: u32,
  path: u32,
  length: u32,
  how: u32,
  rights: u64,
  _inheriting: u64,
  fdflags: u32,
  at: u32,
): u32 {
  const error = find(fd, path, length);
  if (error != OK) return error;
  let flags = (rights & RIGHT_READ) != 0 ? descriptors.READS : 0;
  if ((rights & RIGHT_WRITE) != 0) flags |= descriptors.WRITES;
  if ((fdflags & FDFLAG_APPEND) != 0) flags |= descriptors.APPENDS;
  if (tree.found == tree.NONE) {
    if ((how & CREATE) == 0) return ENOENT;
    if ((how & DIRECTORY) != 0) return EINVAL;
    const failed = tree.make(image.FILE);
    if (failed != OK) return failed;
  } else if ((how & CREATE) != 0 && (how & EXCLUSIVE) != 0) return EEXIST;
  const node = tree.found;
  const isFolder = tree.isFolder(node);
  if ((how & DIRECTORY) != 0 && !isFolder) return ENOTDIR;
  const changes = (flags & descriptors.WRITES) != 0 || (how & TRUNCATE) != 0;
  if (changes && !isFolder && !tree.isMade(node) && tree.streamOf(node) == tree.NONE) return EROFS;
  if (isFolder && changes && (how & DIRECTORY) == 0) return EISDIR;
  if ((how & TRUNCATE) != 0 && tree.isMade(node)) tree.resize(node, 0);
  return descriptors.openNode(node, flags, at);
}

export function path_filestat_get(fd: u32, _lookup: u32, path: u32, length: u32, at: u32): u32 {
  const error = find(fd, path, length);
  if (error != OK) return error;
  if (tree.found == tree.NONE) return ENOENT;
  describe(tree.found, at);
  return OK;
}

export function path_create_directory(fd: u32, path: u32, length: u32): u32 {
  const error = find(fd, path, length);
  if (error != OK) return error;
  return tree.found == tree.NONE ? tree.make(image.FOLDER) : EEXIST;
}

export function path_remove_directory(fd: u32, path: u32, length: u32): u32 {
  const error = find(fd, path, length);
  return error != OK ? error : tree.remove(true);
}

export function path_unlink_file(fd: u32, path: u32, length: u32): u32 {
  const error = find(fd, path, length);
  return error != OK ? error : tree.remove(false);
}

export function path_rename(fd: u32, path: u32, length: u32, toFd: u32, toPath: u32, toLength: u32): u32 {
  let error = find(fd, path, length);
  if (error != OK) return error;
  const node = tree.found;
  if (node == tree.NONE) return ENOENT;
  error = find(toFd, toPath, toLength);
  return error != OK ? error : tree.rename(node);
}

/** There are no links: a path that exists is none, and none can be made. */
export function path_readlink(fd: u32, path: u32, length: u32, _to: u32, _size: u32, _used: u32): u32 {
  const error = find(fd, path, length);
  if (error != OK) return error;
  return tree.found == tree.NONE ? ENOENT : EINVAL;
}
export function path_link(_fd: u32, _f: u32, _p: u32, _l: u32, _to: u32, _q: u32, _m: u32): u32 {
  return EXDEV;
}
export function path_symlink(_old: u32, _oldLength: u32, _fd: u32, _path: u32, _length: u32): u32 {
  return ENOTSUP;
}
export function path_filestat_set_times(fd: u32, _l: u32, path: u32, length: u32, _a: u64, _m: u64, _f: u32): u32 {
  const error = find(fd, path, length);
  if (error != OK) return error;
  return tree.found == tree.NONE ? ENOENT : OK;
}
