/** What was packed: one read-only piece of data, written by `src/pack/image.ts`. All numbers are 32 bits. */

/** Copies bytes of the packed data to memory. */
// @ts-expect-error: a decorator of AssemblyScript
@external("pack", "read")
export declare function read(to: u32, from: u32, length: u32): void;

/** As the option of this name in `src/pack/pack.ts` says. */
// @ts-expect-error: a decorator of AssemblyScript
@external("pack", "asAtHome")
export declare function asAtHome(): bool;

/** Nanoseconds that such a program finds added to every clock but the wall clock. */
export const UPTIME: u64 = 1_000_000_000;

/** Where the header has what. */
export const ARGUMENT_COUNT: u32 = 0;
export const ARGUMENTS_AT: u32 = 4;
export const ARGUMENTS_LENGTH: u32 = 8;
export const VARIABLE_COUNT: u32 = 12;
export const VARIABLES_AT: u32 = 16;
export const VARIABLES_LENGTH: u32 = 20;
export const NODES_AT: u32 = 24;

/** A node: kind, name (place and length), content (place and size; of a folder its first child and their number), parent. */
export const NODE_SIZE: u32 = 24;
export const NODE_NAME_AT: u32 = 4;
export const NODE_NAME_LENGTH: u32 = 8;
export const NODE_AT: u32 = 12;
export const NODE_CONTENT_SIZE: u32 = 16;
export const NODE_PARENT: u32 = 20;

export const FILE: u32 = 0;
export const FOLDER: u32 = 1;
/** A folder that can be written, by its number in place of content. */
export const MOUNT: u32 = 2;
/** A stream of the program, by its number; from 3 on nothing, which takes and gives nothing. */
export const DEVICE: u32 = 3;
/** Added to a kind: another spelling of a name, which folders do not list. */
export const ALIAS: u32 = 4;
