import { readFileSync } from "node:fs";
import { type Browser, chromium } from "playwright-core";
import { browsers, CHROMIUM_PRELOADING } from "../../../test/lib/browsers.ts";

const program = browsers.find(({ name }) => name === "Chromium")?.browser?.program;

/** Whether there is a browser to test with. A suite without one says so by one skipped test. */
export const hasBrowser: boolean = program !== undefined;

/** Chromium reads only the last `--disable-features`, so ours must repeat Playwright's list, which is not exported. */
function disabledByPlaywright(): string[] {
  const source = readFileSync(new URL("lib/coreBundle.js", import.meta.resolve("playwright-core")), "utf8");
  const names = /disabledFeatures = \[.*?^\s*\]/ms.exec(source)?.[0].match(/(?<=^\s*")\w+/gm);
  if (!names) throw new Error("Playwright's list of disabled features has moved: update app/test/lib/chromium.ts.");
  return names;
}

/** Starts the machine's Chromium, which speaks to nobody but this machine. @param flags Further ones. */
export async function launch(...flags: readonly string[]): Promise<Browser> {
  if (program === undefined) throw new Error("There is no Chromium on this machine.");
  const quiet = ["--disable-quic", "--disable-background-networking", "--disable-component-update"];
  const disabled = `--disable-features=${[...disabledByPlaywright(), CHROMIUM_PRELOADING].join()}`;
  return chromium.launch({ executablePath: program, args: ["--disable-gpu", disabled, ...quiet, ...flags] });
}
