import { comMethod, systemFunction } from "./functions.ts";

const APARTMENT_THREADED = 2;
const IN_PROCESS = 1;

/** The identifiers of the shell's classes and interfaces differ only in their first four bytes. */
function shellGuid(first: number): Buffer {
  const guid = Buffer.from("0000000000000000c000000000000046", "hex");
  guid.writeUInt32LE(first);
  return guid;
}

const [SHELL_LINK, I_SHELL_LINK, I_PERSIST_FILE] = [shellGuid(0x21401), shellGuid(0x214f9), shellGuid(0x10b)];

const initialise = systemFunction("ole32", "int CoInitializeEx(void *reserved, uint32 mode)");
const uninitialise = systemFunction("ole32", "void CoUninitialize()");
const create = systemFunction(
  "ole32",
  "int CoCreateInstance(void *id, void *outer, uint32 where, void *iid, void *made)",
);
const queryInterface = comMethod(0, "int QueryInterface(intptr_t self, void *iid, void *found)");
const release = comMethod(2, "uint32 Release(intptr_t self)");
const setPath = comMethod(20, "int SetPath(intptr_t self, str16 path)");
const save = comMethod(6, "int Save(intptr_t self, str16 file, int remember)");

function check(result: number): void {
  if (result < 0) throw new Error(`Windows cannot make a shortcut (error 0x${(result >>> 0).toString(16)})`);
}

/** Writes a `.lnk` file that starts a program. */
export function writeShortcut(file: string, program: string): void {
  using held = new DisposableStack();
  const obtain = (ask: (into: Buffer) => number): bigint => {
    const address = Buffer.alloc(8);
    check(ask(address));
    return held.adopt(address.readBigUInt64LE(), (object) => void release(object));
  };
  check(initialise(null, APARTMENT_THREADED));
  held.defer(() => void uninitialise());
  const link = obtain((into) => create(SHELL_LINK, null, IN_PROCESS, I_SHELL_LINK, into));
  check(setPath(link, program));
  const persisted = obtain((into) => queryInterface(link, I_PERSIST_FILE, into));
  check(save(persisted, file, 1));
}
