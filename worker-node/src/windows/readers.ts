// Who may read a file, according to its access control list.
import { toNamespacedPath } from "node:path";
import { systemFunction } from "./functions.ts";

const DACL_SECURITY_INFORMATION = 4;
const CURRENT_PROCESS_TOKEN = -4;
const TOKEN_USER = 1;
/** A `TOKEN_USER` has a pointer and flags, and then the SID to which that points. */
const USER_SID_AT = 16;
/** An access control list has at most 64 KiB. */
const DESCRIPTOR_BYTES = 2 ** 17;
const DACL_OFFSET_AT = 16;
const ACCESS_ALLOWED = 0;
const INHERIT_ONLY = 8;
/** `FILE_READ_DATA`, `GENERIC_ALL` and `GENERIC_READ`; and `WRITE_DAC` and `WRITE_OWNER`, with which one can get those. */
const READING = 0x900c0001;

/** The system and administrators, who can read every file anyway; the file's owner; and apps, which add no user. */
const HARMLESS = /^S-1-(5-18|5-32-544|3-[04]|15-.*)$/;
const NAMES: Readonly<Record<string, string>> = {
  "S-1-1-0": "Everyone",
  "S-1-5-11": "Authenticated Users",
  "S-1-5-32-545": "Users",
};

const fileSecurity = systemFunction(
  "advapi32",
  "int GetFileSecurityW(str16 path, uint32 parts, void *descriptor, uint32 bytes, void *needed)",
);
const tokenInformation = systemFunction(
  "advapi32",
  "int GetTokenInformation(intptr_t token, int what, void *answer, uint32 bytes, void *needed)",
);

function sidAt(bytes: Buffer, at: number): string {
  const parts = Array.from({ length: bytes.readUInt8(at + 1) }, (_, index) => bytes.readUInt32LE(at + 8 + 4 * index));
  return ["S-1", bytes.readUIntBE(at + 2, 6), ...parts].join("-");
}

/**
 * The users and groups besides `user` whom a security descriptor lets read. Entries that deny access are ignored.
 *
 * @param descriptor In self-relative form. One without a list, as on a FAT disk, lets everyone read.
 */
export function readersIn(descriptor: Buffer, user: string): readonly string[] {
  const list = descriptor.readUInt32LE(DACL_OFFSET_AT);
  if (list === 0) return ["Everyone"];
  const readers = new Set<string>();
  let at = list + 8;
  for (let left = descriptor.readUInt16LE(list + 4); left > 0; left--) {
    const applies = descriptor.readUInt8(at) === ACCESS_ALLOWED && (descriptor.readUInt8(at + 1) & INHERIT_ONLY) === 0;
    if (applies && (descriptor.readUInt32LE(at + 4) & READING) !== 0) readers.add(sidAt(descriptor, at + 8));
    at += descriptor.readUInt16LE(at + 2);
  }
  return [...readers].filter((sid) => sid !== user && !HARMLESS.test(sid)).map((sid) => NAMES[sid] ?? sid);
}

/** The users and groups who may read a file, besides this user, the system and administrators. */
export function otherReaders(path: string): readonly string[] {
  const [descriptor, token, needed] = [Buffer.alloc(DESCRIPTOR_BYTES), Buffer.alloc(256), Buffer.alloc(4)];
  const isKnown =
    fileSecurity(toNamespacedPath(path), DACL_SECURITY_INFORMATION, descriptor, descriptor.length, needed) !== 0 &&
    tokenInformation(CURRENT_PROCESS_TOKEN, TOKEN_USER, token, token.length, needed) !== 0;
  if (!isKnown) throw new Error(`Windows does not tell who may read ${path}.`);
  return readersIn(descriptor, sidAt(token, USER_SID_AT));
}
