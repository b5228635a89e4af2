/** The one function that the engine gives to scripts (`assembly/javascript.ts`): WASI's functions and a few more. */
declare const $: (what: number, ...values: unknown[]) => unknown;
const engine = $;

const CALL = {
  read: 10,
  write: 11,
  close: 12,
  seek: 13,
  setSize: 14,
  readFolder: 15,
  open: 16,
  stat: 17,
  makeFolder: 18,
  removeFolder: 19,
  unlink: 20,
  rename: 21,
  argumentSizes: 22,
  arguments: 23,
  variableSizes: 24,
  variables: 25,
  random: 26,
  poll: 27,
  exit: 28,
} as const;

/** How often the world was asked, or changed: what does that cannot be done once for all tasks. */
export const world = { calls: 0 };
function system(what: number, ...values: unknown[]): unknown {
  if (what >= CALL.read) world.calls++;
  return engine(what, ...values);
}
Reflect.deleteProperty(globalThis, "$");

/**
 * What the engine asks: `idle` whenever no job is left, and of each promise that nobody listens to; it gives whether
 * something is left to do. `module` for the full name of a module that another one imports, then for its text.
 */
export const listen = (
  idle: (promise?: unknown, reason?: unknown, handled?: number) => number,
  module: (name: string, from?: string) => string,
): void => {
  system(0, idle, module);
};
/** Runs a script or a module; gives a promise, or throws. */
export const evaluate = (text: string, name: string): unknown => system(1, text, name);
const addressOf = (buffer: ArrayBuffer): number => system(2, buffer) as number;
export const encode = (text: string): Uint8Array => new Uint8Array(system(3, text) as ArrayBuffer);

/** Memory for the numbers that functions leave behind, and its address. */
const scratch = new ArrayBuffer(1024);
const view = new DataView(scratch);
const here = addressOf(scratch);

export function decode(bytes: Uint8Array): string {
  if (bytes.length === 0) return "";
  return system(4, addressOf(bytes.buffer as ArrayBuffer) + bytes.byteOffset, bytes.length) as string;
}

/** Errors by WASI's number, as Node on Linux names and numbers them. */
const ERRORS: Readonly<Record<number, readonly [code: string, errno: number, text: string]>> = {
  8: ["EBADF", -9, "bad file descriptor"],
  20: ["EEXIST", -17, "file already exists"],
  22: ["EFBIG", -27, "file too large"],
  28: ["EINVAL", -22, "invalid argument"],
  31: ["EISDIR", -21, "illegal operation on a directory"],
  33: ["EMFILE", -24, "too many open files"],
  37: ["ENAMETOOLONG", -36, "name too long"],
  44: ["ENOENT", -2, "no such file or directory"],
  51: ["ENOSPC", -28, "no space left on device"],
  54: ["ENOTDIR", -20, "not a directory"],
  55: ["ENOTEMPTY", -39, "directory not empty"],
  58: ["ENOTSUP", -95, "operation not supported on socket"],
  69: ["EROFS", -30, "read-only file system (write to /out or /tmp)"],
  70: ["ESPIPE", -29, "invalid seek"],
  75: ["EXDEV", -18, "cross-device link not permitted"],
};

function check(error: unknown, action: string, path?: string): void {
  if (error === 0) return;
  const [code, errno, text] = ERRORS[error as number] ?? ["EIO", -5, `error ${error}`];
  const of = path === undefined ? "" : ` '${path}'`;
  throw Object.assign(new Error(`${code}: ${text}, ${action}${of}`), { code, errno, syscall: action, path });
}

/** Describes one piece of memory for `fd_read` and `fd_write`. */
function vector(bytes: Uint8Array): void {
  view.setUint32(0, addressOf(bytes.buffer as ArrayBuffer) + bytes.byteOffset, true);
  view.setUint32(4, bytes.length, true);
}

export function read(fd: number, into: Uint8Array): number {
  if (into.length === 0) return 0;
  vector(into);
  check(system(CALL.read, fd, here, 1, here + 8), "read");
  return view.getUint32(8, true);
}

export function write(fd: number, bytes: Uint8Array): void {
  if (bytes.length === 0) return;
  vector(bytes);
  check(system(CALL.write, fd, here, 1, here + 8), "write");
}

const ROOT = 3;
const encoded = new Map<string, Uint8Array>();
/** Address and length of a path's text, which stays as long as it is among the last ones. */
function text(path: string): [address: number, length: number] {
  let bytes = encoded.get(path);
  if (!bytes) {
    if (encoded.size > 64) encoded.clear();
    bytes = encode(path === "" ? "." : path);
    encoded.set(path, bytes);
  }
  return [addressOf(bytes.buffer as ArrayBuffer), bytes.length];
}

/** How to open: WASI's flags. */
export interface Mode {
  readonly how: number;
  readonly reads: boolean;
  readonly writes: boolean;
  readonly appends: boolean;
}

export function open(path: string, { how, reads, writes, appends }: Mode): number {
  const rights = (reads ? 2 : 0) + (writes ? 64 : 0);
  check(system(CALL.open, ROOT, 1, ...text(path), how, rights, rights, appends ? 1 : 0, here), "open", path);
  return view.getUint32(0, true);
}

export const close = (fd: number): void => check(system(CALL.close, fd), "close");
export function seek(fd: number, offset: number, whence: number): number {
  check(system(CALL.seek, fd, offset, whence, here), "seek");
  return Number(view.getBigUint64(0, true));
}
export const truncate = (fd: number, size: number): void => check(system(CALL.setSize, fd, size), "ftruncate");

export interface Stat {
  readonly size: number;
  readonly isFolder: boolean;
}
export function stat(path: string): Stat {
  check(system(CALL.stat, ROOT, 1, ...text(path), here), "stat", path);
  return { size: Number(view.getBigUint64(32, true)), isFolder: view.getUint8(16) === 3 };
}

const FOLDER: Mode = { how: 2, reads: true, writes: false, appends: false };
/** Names and kinds of what a folder holds. */
export function list(path: string): { readonly name: string; readonly isFolder: boolean }[] {
  const fd = open(path, FOLDER);
  const buffer = new Uint8Array(65_536);
  const entries = new DataView(buffer.buffer);
  const at = addressOf(buffer.buffer);
  const found = [];
  let cookie = 0;
  try {
    for (;;) {
      check(system(CALL.readFolder, fd, at, buffer.length, cookie, here), "scandir", path);
      const used = view.getUint32(0, true);
      let place = 0;
      while (place + 24 <= used) {
        const length = entries.getUint32(place + 16, true);
        const end = place + 24 + length;
        if (end > used) break;
        const name = decode(buffer.subarray(place + 24, end));
        cookie = Number(entries.getBigUint64(place, true));
        if (name !== "." && name !== "..") found.push({ name, isFolder: entries.getUint8(place + 20) === 3 });
        place = end;
      }
      if (used < buffer.length) return found;
    }
  } finally {
    close(fd);
  }
}

export const makeFolder = (path: string): void => check(system(CALL.makeFolder, ROOT, ...text(path)), "mkdir", path);
export const removeFolder = (path: string): void =>
  check(system(CALL.removeFolder, ROOT, ...text(path)), "rmdir", path);
export const unlink = (path: string): void => check(system(CALL.unlink, ROOT, ...text(path)), "unlink", path);
export const rename = (from: string, to: string): void =>
  check(system(CALL.rename, ROOT, ...text(from), ROOT, ...text(to)), "rename", from);

function texts(sizes: number, get: number): string[] {
  system(sizes, here, here + 4);
  const [count, size] = [view.getUint32(0, true), view.getUint32(4, true)];
  if (count === 0) return [];
  const pointers = new Uint32Array(count);
  const bytes = new Uint8Array(size);
  const from = addressOf(bytes.buffer);
  system(get, addressOf(pointers.buffer), from);
  return Array.from(pointers, (at) => decode(bytes.subarray(at - from, bytes.indexOf(0, at - from))));
}
export const argumentsOf = (): string[] => texts(CALL.argumentSizes, CALL.arguments);
export const variables = (): string[] => texts(CALL.variableSizes, CALL.variables);

/** The next word of the task's random stream, if it was looked at before its turn. */
let peeked: Uint8Array | undefined;

export function random(bytes: Uint8Array): void {
  if (bytes.length === 0) return;
  if (peeked === undefined) {
    system(CALL.random, addressOf(bytes.buffer as ArrayBuffer) + bytes.byteOffset, bytes.length);
    return;
  }
  const word = peeked;
  peeked = undefined;
  bytes.set(word.subarray(0, bytes.length));
  random(bytes.subarray(word.length));
}

/** 32 bits that follow from the task's seed. The script's own random numbers stay the same. */
export function peekRandom(): number {
  const word = new Uint8Array(8);
  random(word);
  peeked = word;
  return new DataView(word.buffer).getUint32(0);
}

/** Moves the clock forward: a timeout of the monotonic clock. */
export function sleep(milliseconds: number): void {
  new Uint8Array(scratch, 0, 48).fill(0);
  view.setUint32(16, 1, true);
  view.setBigUint64(24, BigInt(Math.ceil(milliseconds * 1e6)), true);
  system(CALL.poll, here, here + 64, 1, here + 128);
}

export function exit(code: number): never {
  system(CALL.exit, code);
  throw new Error("exit");
}
