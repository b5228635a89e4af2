import { systemFunction } from "../../windows/functions.ts";

const WTS_USER_NAME = 5;
/** The bytes of an empty UTF-16 string. */
const EMPTY_NAME_BYTES = 2;

const getLastInputInfo = systemFunction("user32", "int GetLastInputInfo(void *info)");
const getTickCount = systemFunction("kernel32", "uint32 GetTickCount()");
const sessionOfProcess = systemFunction("kernel32", "int ProcessIdToSessionId(uint32 pid, void *session)");
const consoleSession = systemFunction("kernel32", "uint32 WTSGetActiveConsoleSessionId()");
const querySession = systemFunction(
  "wtsapi32",
  "int WTSQuerySessionInformationW(intptr_t server, uint32 session, int what, void *answer, void *bytes)",
);
const freeAnswer = systemFunction("wtsapi32", "void WTSFreeMemory(intptr_t answer)");

/** The seconds between two readings of Windows' tick count, which wraps after 49.7 days. Input can be the later one. */
export function secondsBetween(inputTicks: number, nowTicks: number): number {
  const ms = (nowTicks - inputTicks) >>> 0;
  return ms > 2 ** 32 - 60_000 ? 0 : ms / 1000;
}

/** Whether the screen belongs to another session in which somebody is logged in, as after "Switch user" or under SSH. */
function isConsoleTaken(): boolean {
  const [own, answer, bytes] = [Buffer.alloc(4), Buffer.alloc(8), Buffer.alloc(4)];
  const shown = consoleSession();
  if (sessionOfProcess(process.pid, own) !== 0 && own.readUInt32LE() === shown) return false;
  if (querySession(0, shown, WTS_USER_NAME, answer, bytes) === 0) return true;
  freeAnswer(answer.readBigUInt64LE());
  return bytes.readUInt32LE() > EMPTY_NAME_BYTES;
}

/** The seconds since the last input. Windows reports that of one's own session only, so another one counts as in use. */
export function inputIdleSeconds(): number | undefined {
  if (isConsoleTaken()) return 0;
  const info = Buffer.alloc(8);
  info.writeUInt32LE(info.length);
  return getLastInputInfo(info) === 0 ? undefined : secondsBetween(info.readUInt32LE(4), getTickCount());
}
