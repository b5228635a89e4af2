import { type Handle, systemFunction } from "../../windows/functions.ts";
import { isDisplayKeptOn } from "../../windows/power.ts";

/** The screen is locked, or shows a screen saver. */
const NOBODY_PRESENT = 1;
/** A full-screen program, Direct3D, a presentation, and an app of the store. */
const FILLED = [2, 3, 4, 7];
const GWL_STYLE = -16;
const WS_CAPTION = 0x00c00000;
const MONITOR_DEFAULTTONEAREST = 2;
const MONITOR_INFO_BYTES = 40;

const notificationState = systemFunction("shell32", "int SHQueryUserNotificationState(void *state)");
const foregroundWindow = systemFunction<Handle>("user32", "intptr_t GetForegroundWindow()");
const classOfWindow = systemFunction("user32", "int GetClassNameW(intptr_t window, void *name, int room)");
const styleOfWindow = systemFunction("user32", "int GetWindowLongW(intptr_t window, int index)");
const rectangleOfWindow = systemFunction("user32", "int GetWindowRect(intptr_t window, void *rectangle)");
const monitorOfWindow = systemFunction<Handle>("user32", "intptr_t MonitorFromWindow(intptr_t window, uint32 flags)");
const monitorInfo = systemFunction("user32", "int GetMonitorInfoW(intptr_t monitor, void *info)");

/** Windows' own windows that cover the screen: the desktop, and the lock screen. */
const SHELL_CLASSES = ["#32769", "Progman", "WorkerW", "Windows.UI.Core.CoreWindow"];

function belongsToShell(window: Handle): boolean {
  const name = Buffer.alloc(128);
  const length = classOfWindow(window, name, name.length / 2);
  return SHELL_CLASSES.includes(name.toString("utf16le", 0, 2 * length));
}

/** Finds a game in a borderless window on any monitor. A maximised window has a title bar, and a larger rectangle. */
function foregroundFillsMonitor(): boolean {
  const window = foregroundWindow();
  if (window === 0 || belongsToShell(window) || (styleOfWindow(window, GWL_STYLE) & WS_CAPTION) === WS_CAPTION) {
    return false;
  }
  const [rectangle, monitor] = [Buffer.alloc(16), Buffer.alloc(MONITOR_INFO_BYTES)];
  monitor.writeUInt32LE(MONITOR_INFO_BYTES);
  if (rectangleOfWindow(window, rectangle) === 0) return false;
  if (monitorInfo(monitorOfWindow(window, MONITOR_DEFAULTTONEAREST), monitor) === 0) return false;
  return rectangle.equals(monitor.subarray(4, 4 + rectangle.length));
}

/** Whether a program fills the screen, or keeps it on. */
export function isScreenTaken(): boolean {
  const answer = Buffer.alloc(4);
  const state = notificationState(answer) === 0 ? answer.readInt32LE() : 0;
  if (state === NOBODY_PRESENT) return false;
  return FILLED.includes(state) || foregroundFillsMonitor() || isDisplayKeptOn();
}
