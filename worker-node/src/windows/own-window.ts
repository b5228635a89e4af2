// What changes when Explorer or Settings starts the worker, in a window that closes as soon as the command ends.
import { once } from "node:events";
import { hasOwnWindow } from "./console.ts";

const CLOSE = "Enter 키를 누르면 이 창이 닫힙니다.\nPress Enter to close this window.\n";

/** Runs a command line. A double click opens the page, and what the user has to read stays on the screen. */
export async function runInWindow(
  argv: readonly string[],
  run: (argv: readonly string[]) => Promise<number>,
): Promise<number> {
  const isRemoval = argv.length === 1 && argv[0] === "uninstall";
  if (!(argv.length === 0 || isRemoval) || !hasOwnWindow()) return run(argv);
  const code = await run(isRemoval ? argv : ["page", "--open"]);
  if ((isRemoval || code !== 0) && process.stdin.isTTY) {
    process.stderr.write(`\n${CLOSE}`);
    await once(process.stdin.resume(), "data");
    process.stdin.pause();
  }
  return code;
}
