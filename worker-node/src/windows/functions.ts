// Calls into Windows through Koffi. Only its prebuilt addon is used, so that other systems install nothing for it.
import { createRequire } from "node:module";
import { isSea } from "node:sea";
import { unpackedAsset } from "@conun/cli-kit/internal";
import { systemFile } from "./system-file.ts";

/** A handle or an address. Koffi gives a number where that is exact. */
export type Handle = number | bigint;

/** A buffer is passed by its address, and Windows may write into it. */
type Argument = Handle | string | Buffer | null;

export type SystemFunction<Result> = (...args: readonly Argument[]) => Result;

interface Koffi {
  load(path: string): { func(declaration: string): SystemFunction<unknown> };
  proto(declaration: string): unknown;
  call(address: bigint, prototype: unknown, ...args: readonly Argument[]): unknown;
}

let loaded: Koffi | undefined;

function koffi(): Koffi {
  if (loaded !== undefined) return loaded;
  const require = createRequire(import.meta.url);
  const addon = isSea() ? unpackedAsset("koffi.node") : `@koromix/koffi-win32-${process.arch}`;
  loaded = require(addon) as Koffi;
  return loaded;
}

/**
 * Unused arguments that every call gets. Wine reads six arguments of each system call, and a call with fewer would make it
 * read beyond the end of Koffi's stack. Windows ignores them.
 */
const PADDING = [0, 0, 0, 0, 0, 0] as const;

function withPadding(declaration: string): string {
  const separator = declaration.endsWith("()") ? "" : ", ";
  return `${declaration.slice(0, -1)}${separator}${PADDING.map(() => "int").join(", ")})`;
}

/**
 * A function of one of Windows' libraries, which is loaded at its first call. That call throws if it cannot be loaded.
 *
 * @param declaration Its C prototype. Handles are declared as `intptr_t`, and structures as `void *`.
 */
export function systemFunction<Result = number>(library: string, declaration: string): SystemFunction<Result> {
  let bound: SystemFunction<unknown> | undefined;
  return (...args) => {
    bound ??= koffi()
      .load(systemFile(`${library}.dll`))
      .func(withPadding(declaration));
    return bound(...args, ...PADDING) as Result;
  };
}

const moveMemory = systemFunction("ntdll", "void RtlMoveMemory(void *to, intptr_t from, size_t bytes)");

/** A copy of memory that Windows has allocated. */
function memoryAt(address: Handle, bytes: number): Buffer {
  const copy = Buffer.alloc(bytes);
  moveMemory(copy, address, bytes);
  return copy;
}

/**
 * A method of a COM interface.
 *
 * @param index Its place in the interface's table of methods.
 * @param declaration Its C prototype, with a name that is used once, and the object as the first parameter.
 */
export function comMethod(index: number, declaration: string): (object: bigint, ...args: Argument[]) => number {
  let prototype: unknown;
  return (object, ...args) => {
    prototype ??= koffi().proto(declaration);
    const table = memoryAt(object, 8).readBigUInt64LE();
    const method = memoryAt(table + BigInt(8 * index), 8).readBigUInt64LE();
    return koffi().call(method, prototype, object, ...args) as number;
  };
}
