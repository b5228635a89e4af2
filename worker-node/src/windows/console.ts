import { systemFunction } from "./functions.ts";

const consoleProcesses = systemFunction("kernel32", "uint32 GetConsoleProcessList(void *pids, uint32 room)");
const freeConsole = systemFunction("kernel32", "int FreeConsole()");

/** Whether Windows has opened a window for this process alone, as it does for a double click and at login. */
export function hasOwnWindow(): boolean {
  try {
    return process.platform === "win32" && consoleProcesses(Buffer.alloc(8), 2) === 1;
  } catch {
    return false; // Where Windows cannot be called, commands behave as they do in a terminal.
  }
}

/** Closes such a window. The process goes on without one. */
export function closeOwnWindow(): void {
  if (hasOwnWindow()) freeConsole();
}
