import { spawn } from "node:child_process";
import type { Words } from "../installation/commands.ts";
import { systemFile } from "../windows/system-file.ts";

/** What opens an address in the user's browser. On Linux `xdg-open` heeds `BROWSER` only where it knows no desktop. */
function openerOf(platform: NodeJS.Platform): Words {
  if (process.env.BROWSER) return [process.env.BROWSER];
  if (platform === "win32") return [systemFile("rundll32.exe"), "url.dll,FileProtocolHandler"];
  return [platform === "darwin" ? "open" : "xdg-open"];
}

/** Has the browser open an address. Where there is none nothing happens: the address is printed as well. */
export function openBrowser(url: string): void {
  const [program, ...args] = openerOf(process.platform);
  spawn(program, [...args, url], { detached: true, stdio: "ignore" })
    .on("error", () => undefined)
    .unref();
}
