/**
 * Files for programs that begin where a preparation has ended. Such a program first runs as it was joined: it prepares, and
 * prints what it is then. `src/pack/snapshot.ts` writes that into it, and from then on it starts. Files are no part of it:
 * they begin anew. After a change run: node vm/scripts/generate.ts
 */
import * as wasi from "../wasi";
import { finish, put } from "./archive";
import * as descriptors from "./descriptors";
import { OK } from "./errno";
import { args_get, args_sizes_get, CREATE, fd_close, fd_write, path_open, RIGHT_WRITE } from "./files";
import { UPTIME } from "./image";
import { address, allocate, memory_size, release } from "./memory";

export * from "./files";

/** Both give an exit code. */
// @ts-expect-error: a decorator of AssemblyScript
@external("snapshot", "prepare")
declare function prepare(): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("snapshot", "start")
declare function start(entry: u32): u32;
/** Writes the variables to memory, 16 bytes for each, and gives their number. */
// @ts-expect-error: a decorator of AssemblyScript
@external("snapshot", "save")
declare function save(at: u32): u32;
/** Whether the program is an interpreter that has read its arguments already, and ends its preparation by exiting. */
// @ts-expect-error: a decorator of AssemblyScript
@external("snapshot", "interprets")
declare function interprets(): bool;

/** As in `src/pack/snapshot.ts`. */
const MOST_VARIABLES: u32 = 1000;
const MAGIC: u32 = 0x70616e73;

/** 0 before the preparation. Then 1, or what an interpreter has exited with: the address of what it goes on with. */
export let entry: u32 = 0;

export function _start(): void {
  if (entry == 0) {
    const code = prepare();
    if (code != 0) wasi.proc_exit(code);
    print(1);
  }
  if (interprets()) handArguments();
  proc_exit(start(entry));
}

export function proc_exit(code: u32): void {
  if (entry == 0 && interprets() && code > 0xff) print(code);
  finish();
  wasi.proc_exit(code);
}

/** A sleep until a time refers to the clock that the program reads, which is ahead of the machine's. */
export function poll_oneoff(subscriptions: u32, events: u32, count: u32, ready: u32): u32 {
  moveDeadlines(subscriptions, count, 0 - UPTIME);
  const error = wasi.poll_oneoff(subscriptions, events, count, ready);
  moveDeadlines(subscriptions, count, UPTIME);
  return error;
}

/** A subscription has 48 bytes: its tag at 8, its clock at 16, its timeout at 24 and its flags at 40. */
function moveDeadlines(subscriptions: u32, count: u32, by: u64): void {
  for (let at = subscriptions; at < subscriptions + 48 * count; at += 48) {
    const isAbsolute = load<u8>(at, 8) == 0 && (load<u16>(at, 40) & 1) != 0;
    if (isAbsolute && load<u32>(at, 16) != 0) store<u64>(at, load<u64>(at, 24) + by, 24);
  }
}

/** Prints memory and variables, then the number of pages, that of variables and a mark; and ends. */
function print(next: u32): void {
  entry = next;
  const pages = memory_size();
  const block = descriptors.begin() ? allocate((MOST_VARIABLES + 2) << 4) : 0;
  if (block == 0) unreachable();
  const count = save(address(block));
  const end = address(block) + (count << 4);
  store<u32>(end, pages);
  store<u32>(end, count, 4);
  store<u32>(end, MAGIC, 8);
  put(0, pages << 16);
  put(address(block), (count << 4) + 12);
  wasi.proc_exit(0);
}

/** Writes the arguments to the file `/tmp/arguments`, each with a zero behind it. */
function handArguments(): void {
  const small = descriptors.begin() ? allocate(64) : 0;
  if (small == 0) unreachable();
  const words = address(small);
  args_sizes_get(words, words + 4);
  const count = load<u32>(words);
  const size = (count << 2) + load<u32>(words, 4);
  const block = allocate(size);
  if (block == 0) unreachable();
  const pointers = address(block);
  args_get(pointers, pointers + (count << 2));
  store<u64>(words, 0x677261_2f706d742f, 16);
  store<u64>(words, 0x73746e656d75, 24);
  if (path_open(descriptors.FIRST, 0, words + 16, 14, CREATE, RIGHT_WRITE, 0, 0, words + 12) != OK) unreachable();
  const fd = load<u32>(words, 12);
  for (let index: u32 = 0; index < count; index++) {
    const text = load<u32>(pointers + (index << 2));
    let end = text;
    while (load<u8>(end++) != 0) {}
    store<u32>(words, text);
    store<u32>(words, end - text, 4);
    if (fd_write(fd, words, 1, words + 8) != OK) unreachable();
  }
  fd_close(fd);
  release(block, size);
  release(small, 64);
}
