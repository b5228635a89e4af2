// Text values in the user's part of the registry. `reg.exe` is forbidden on many locked-down PCs.
import { systemFunction } from "./functions.ts";

const HKEY_CURRENT_USER = -0x7fffffff;
const REG_SZ = 1;
const RRF_RT_REG_SZ = 2;
const ERROR_FILE_NOT_FOUND = 2;
const MAX_VALUE_BYTES = 65_536;

/** The key below which Windows keeps what starts at login, and what is installed. */
export const CURRENT_VERSION = "Software\\Microsoft\\Windows\\CurrentVersion";

const getValue = systemFunction(
  "advapi32",
  "int RegGetValueW(intptr_t root, str16 key, str16 name, uint32 flags, void *type, void *data, void *bytes)",
);
const setValue = systemFunction(
  "advapi32",
  "int RegSetKeyValueW(intptr_t root, str16 key, str16 name, uint32 type, void *data, uint32 bytes)",
);
const deleteValue = systemFunction("advapi32", "int RegDeleteKeyValueW(intptr_t root, str16 key, str16 name)");
const deleteKey = systemFunction("advapi32", "int RegDeleteKeyW(intptr_t root, str16 key)");

function check(code: number, key: string, allowed = 0): void {
  if (code === 0 || code === allowed) return;
  throw new Error(`Windows refuses access to the registry key HKEY_CURRENT_USER\\${key} (error ${code})`);
}

export function readValue(key: string, name: string): string | undefined {
  const [data, bytes] = [Buffer.alloc(MAX_VALUE_BYTES), Buffer.alloc(4)];
  bytes.writeUInt32LE(data.length);
  const code = getValue(HKEY_CURRENT_USER, key, name, RRF_RT_REG_SZ, null, data, bytes);
  check(code, key, ERROR_FILE_NOT_FOUND);
  return code === 0 ? data.toString("utf16le").split("\0", 1)[0] : undefined;
}

export function writeValue(key: string, name: string, text: string): void {
  const data = Buffer.from(`${text}\0`, "utf16le");
  check(setValue(HKEY_CURRENT_USER, key, name, REG_SZ, data, data.length), key);
}

export function removeValue(key: string, name: string): void {
  check(deleteValue(HKEY_CURRENT_USER, key, name), key, ERROR_FILE_NOT_FOUND);
}

export function removeKey(key: string): void {
  check(deleteKey(HKEY_CURRENT_USER, key), key, ERROR_FILE_NOT_FOUND);
}
