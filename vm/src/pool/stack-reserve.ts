// The stack of a Windows program is fixed in its file's header, as `SizeOfStackReserve`.
import { closeSync, openSync, readSync } from "node:fs";

const HEADER_BYTES = 4096;
/** Where a file says at which offset its PE header begins. */
const PE_OFFSET_AT = 0x3c;
/** The signature, the COFF header, and the fields that precede it in the optional header of a 64-bit program. */
const RESERVE_AT = 4 + 20 + 72;

/** The offset of the stack's size in a 64-bit Windows program. @param header At least the file's first 4096 bytes. */
export function stackReserveOffset(header: Buffer): number {
  const start = header.readUInt32LE(PE_OFFSET_AT);
  if (header.toString("latin1", start, start + 4) !== "PE\0\0") throw new Error("This is not a Windows program.");
  return start + RESERVE_AT;
}

/** The bytes of stack that Windows gives the program in a file. */
export function stackReserveOf(file: string): number {
  const header = Buffer.alloc(HEADER_BYTES);
  const descriptor = openSync(file, "r");
  try {
    readSync(descriptor, header);
    return Number(header.readBigUInt64LE(stackReserveOffset(header)));
  } finally {
    closeSync(descriptor);
  }
}
