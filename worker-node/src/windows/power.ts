import { systemFunction } from "./functions.ts";

const ES_SYSTEM_REQUIRED = 1;
const ES_DISPLAY_REQUIRED = 2;
const ES_CONTINUOUS = 0x80000000;
const SYSTEM_EXECUTION_STATE = 16;
const POWER_STATUS_BYTES = 12;
const NO_BATTERY = 128;

const powerStatus = systemFunction("kernel32", "int GetSystemPowerStatus(void *status)");
const setExecutionState = systemFunction("kernel32", "uint32 SetThreadExecutionState(uint32 flags)");
const powerInformation = systemFunction(
  "powrprof",
  "int CallNtPowerInformation(int what, void *input, uint32 inputBytes, void *output, uint32 outputBytes)",
);

/** @param status A `SYSTEM_POWER_STATUS`. Some desktops and virtual machines know only that they have no battery. */
export function usesBattery([mains, battery]: Uint8Array): boolean | undefined {
  if (mains === 0 || mains === 1) return mains === 0;
  return battery === NO_BATTERY ? false : undefined;
}

/** Whether the machine runs on its battery; undefined if Windows does not know. */
export function isOnBattery(): boolean | undefined {
  const status = Buffer.alloc(POWER_STATUS_BYTES);
  return powerStatus(status) === 0 ? undefined : usesBattery(status);
}

/** Whether a program, such as a video player, has asked for the display to stay on. */
export function isDisplayKeptOn(): boolean {
  const state = Buffer.alloc(4);
  const isKnown = powerInformation(SYSTEM_EXECUTION_STATE, null, 0, state, state.length) === 0;
  return isKnown && (state.readUInt32LE() & ES_DISPLAY_REQUIRED) !== 0;
}

/** Makes or ends this thread's request to stay awake. It ends with the process. @returns Whether Windows has agreed. */
export const requireAwake = (isRequired: boolean): boolean =>
  setExecutionState(ES_CONTINUOUS + (isRequired ? ES_SYSTEM_REQUIRED : 0)) !== 0;
