import { type Handle, systemFunction } from "./functions.ts";

const STD_OUTPUT_HANDLE = -11;
const FILE_TYPE_CHAR = 2;

const consoleProcesses = systemFunction("kernel32", "uint32 GetConsoleProcessList(void *pids, uint32 room)");
const standardHandle = systemFunction<Handle>("kernel32", "intptr_t GetStdHandle(int which)");
const fileType = systemFunction("kernel32", "uint32 GetFileType(intptr_t handle)");

/** Whether Windows has opened a window for this process alone, as it does for a double click and at login. */
export function hasOwnWindow(): boolean {
  if (process.platform !== "win32") return false;
  try {
    // A program that reads our output through a pipe may also have given us a console, which is hidden.
    return fileType(standardHandle(STD_OUTPUT_HANDLE)) === FILE_TYPE_CHAR && consoleProcesses(Buffer.alloc(8), 2) === 1;
  } catch {
    return false; // Where Windows cannot be called, commands behave as they do in a terminal.
  }
}
