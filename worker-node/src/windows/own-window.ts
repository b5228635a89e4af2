// What changes when Explorer or Settings starts the worker, in a window that closes as soon as the command ends.
import { once } from "node:events";
import { hasOwnWindow } from "./console.ts";

/** The arguments at a double click, at a login, and from Settings. */
const STARTED_BY_WINDOWS = ["", "service run", "uninstall"];
const CLOSE = "Enter 키를 누르면 이 창이 닫힙니다.\nPress Enter to close this window.\n";

/** Runs a command line. A double click opens the page, and what the user has to read stays on the screen. */
export async function runInWindow(
  argv: readonly string[],
  run: (argv: readonly string[]) => Promise<number>,
): Promise<number> {
  const line = argv.join(" ");
  if (!STARTED_BY_WINDOWS.includes(line) || !hasOwnWindow()) return run(argv);
  const code = await run(argv.length === 0 ? ["page", "--open"] : argv);
  if ((line === "uninstall" || code !== 0) && process.stdin.isTTY) {
    process.stderr.write(`\n${CLOSE}`);
    await once(process.stdin.resume(), "data");
    process.stdin.pause();
  }
  return code;
}
