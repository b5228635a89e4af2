/** Functions of WASI preview 1. */
// @ts-expect-error: a decorator of AssemblyScript
@external("wasi_snapshot_preview1", "args_sizes_get")
export declare function args_sizes_get(count: u32, size: u32): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("wasi_snapshot_preview1", "args_get")
export declare function args_get(pointers: u32, text: u32): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("wasi_snapshot_preview1", "fd_read")
export declare function fd_read(fd: u32, vectors: u32, count: u32, done: u32): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("wasi_snapshot_preview1", "fd_write")
export declare function fd_write(fd: u32, vectors: u32, count: u32, done: u32): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("wasi_snapshot_preview1", "fd_fdstat_get")
export declare function fd_fdstat_get(fd: u32, at: u32): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("wasi_snapshot_preview1", "fd_filestat_get")
export declare function fd_filestat_get(fd: u32, at: u32): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("wasi_snapshot_preview1", "proc_exit")
export declare function proc_exit(code: u32): void;
// @ts-expect-error: a decorator of AssemblyScript
@external("wasi_snapshot_preview1", "fd_close")
export declare function fd_close(fd: u32): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("wasi_snapshot_preview1", "fd_seek")
export declare function fd_seek(fd: u32, offset: i64, whence: u32, at: u32): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("wasi_snapshot_preview1", "fd_filestat_set_size")
export declare function fd_filestat_set_size(fd: u32, size: u64): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("wasi_snapshot_preview1", "fd_readdir")
export declare function fd_readdir(fd: u32, buffer: u32, length: u32, cookie: u64, used: u32): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("wasi_snapshot_preview1", "path_open")
export declare function path_open(a: u32, b: u32, c: u32, d: u32, e: u32, f: u64, g: u64, h: u32, i: u32): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("wasi_snapshot_preview1", "path_filestat_get")
export declare function path_filestat_get(fd: u32, flags: u32, path: u32, length: u32, at: u32): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("wasi_snapshot_preview1", "path_create_directory")
export declare function path_create_directory(fd: u32, path: u32, length: u32): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("wasi_snapshot_preview1", "path_remove_directory")
export declare function path_remove_directory(fd: u32, path: u32, length: u32): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("wasi_snapshot_preview1", "path_unlink_file")
export declare function path_unlink_file(fd: u32, path: u32, length: u32): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("wasi_snapshot_preview1", "path_rename")
export declare function path_rename(fd: u32, path: u32, length: u32, to: u32, toPath: u32, toLength: u32): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("wasi_snapshot_preview1", "environ_sizes_get")
export declare function environ_sizes_get(count: u32, size: u32): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("wasi_snapshot_preview1", "environ_get")
export declare function environ_get(pointers: u32, text: u32): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("wasi_snapshot_preview1", "random_get")
export declare function random_get(at: u32, length: u32): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("wasi_snapshot_preview1", "poll_oneoff")
export declare function poll_oneoff(subscriptions: u32, events: u32, count: u32, ready: u32): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("wasi_snapshot_preview1", "clock_time_get")
export declare function clock_time_get(clock: u32, precision: u64, at: u32): u32;
