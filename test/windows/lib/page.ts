// The worker's page as its owner's browser uses it.
import { existsSync, readFileSync, rmSync } from "node:fs";
import { until } from "../../lib/until.ts";
import type { Wine } from "./wine.ts";

const OPENED = "C:\\opened.txt";

/** Double-clicks a program, and enters the page at the address that the default browser gets. */
export async function openPage(wine: Wine, line: string) {
  const browser = `cmd /c echo %1 >${OPENED}`;
  await wine.run(["reg", "add", "HKCR\\http\\shell\\open\\command", "/ve", "/d", browser, "/f"]);
  const file = wine.path(OPENED);
  rmSync(file, { force: true });
  const pid = await wine.probe("doubleClick", line);
  const address = await until(
    "the browser opens",
    () => existsSync(file) && /http\S+#\S+/.exec(readFileSync(file, "utf8"))?.[0],
  );
  const { origin, hash } = new URL(address);
  let secret = "";
  async function ask(path: string, body?: object) {
    const headers = { origin, authorization: `Bearer ${secret}`, "content-type": "application/json" };
    const how = body === undefined ? {} : { method: "POST", body: JSON.stringify(body) };
    return (await fetch(`${origin}/owner/${path}`, { headers, ...how })).json();
  }
  ({ secret } = await ask("enter", { ticket: hash.slice(1) }));
  return {
    view: () => ask("view"),
    async act(request: object): Promise<void> {
      if (!(await ask("act", request)).done) throw new Error(JSON.stringify((await ask("view")).failure));
    },
    /** Closes its window. */
    [Symbol.asyncDispose]: () => wine.probe<void>("kill", pid),
  };
}
