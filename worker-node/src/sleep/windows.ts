import { WindowsMachine } from "../idle/windows/machine.ts";
import { ask } from "../installation/commands.ts";
import { type Inhibitor, inhibitWith } from "./inhibitor.ts";
import type { SleepBlocker, SleepTimer } from "./power.ts";

/** Sets `ES_CONTINUOUS | ES_SYSTEM_REQUIRED`, which lasts as long as its thread, and then echoes its input. */
const SCRIPT = `
Add-Type -TypeDefinition @'
using System;
using System.Runtime.InteropServices;
public static class Conun {
  [DllImport("kernel32.dll")] static extern uint SetThreadExecutionState(uint flags);
  public static void Hold() {
    if (SetThreadExecutionState(0x80000001) == 0) Console.Error.WriteLine("Windows has refused the request");
    else while (Console.In.ReadLine() != null) Console.Out.WriteLine();
  }
}
'@
[Conun]::Hold()
`;

/** Prevents only idle sleep: the lid and the menu still work. */
export class WindowsBlocker implements SleepBlocker {
  readonly hint = "Turn off sleep on mains power: powercfg /change standby-timeout-ac 0";
  readonly #machine = new WindowsMachine();

  async mayBlock(): Promise<boolean> {
    return (await this.#machine.read([])).onBattery !== true;
  }

  block(): Inhibitor {
    const encoded = Buffer.from(SCRIPT, "utf16le").toString("base64");
    return inhibitWith(["powershell.exe", "-NoProfile", "-NonInteractive", "-EncodedCommand", encoded]);
  }

  async timers(): Promise<readonly SleepTimer[]> {
    return windowsTimers((await ask(["powercfg.exe", "/query", "SCHEME_CURRENT", "SUB_SLEEP", "STANDBYIDLE"])).out);
  }

  close(): void {
    this.#machine.close();
  }
}

/** @param text What `powercfg` prints, in any language. It ends with the seconds for mains power, then for the battery. */
export function windowsTimers(text: string): readonly SleepTimer[] {
  const seconds = Number(text.match(/0x[\da-f]{8}/g)?.at(-2) ?? 0);
  return seconds === 0 ? [] : [{ owner: "Windows", seconds }];
}
