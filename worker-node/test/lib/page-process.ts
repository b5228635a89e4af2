import { spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { expect } from "chai";
import { scriptOf } from "../../../test/lib/command.ts";
import { newTicket } from "../../src/page/access.ts";
import type { PageData } from "../../src/page/machine-report.ts";
import type { Outcome, OwnerView, Step } from "../../src/page/owner-view.ts";
import type { OwnerRequest } from "../../src/page/requests.ts";
import { keepSpeed } from "../../src/simulate/speed.ts";
import { isLocked, lockHolder } from "../../src/store/lock.ts";
import { VERSION } from "../../src/version.ts";
import { until } from "./wait.ts";

const MAIN = scriptOf("worker-node/src/main.ts");
const SYSTEMCTL = fileURLToPath(new URL("./systemctl.ts", import.meta.url));

/** A machine without any configuration, in a folder, on which `conun-worker page --open` is started. */
export class PageMachine {
  readonly home: string;
  readonly stateDir: string;
  readonly #env: NodeJS.ProcessEnv;
  #end: (() => Promise<unknown>) | undefined;
  #url = "";
  #secret = "";

  constructor(home: string, variables: Readonly<Record<string, string>> = {}) {
    this.home = home;
    this.stateDir = join(home, "worker");
    const bin = join(home, "bin");
    mkdirSync(bin, { recursive: true });
    const scripts = {
      browser: 'echo "$1" >> "$HOME/opened"',
      systemctl: `exec "${process.execPath}" "${SYSTEMCTL}" "$@"`,
    };
    for (const [name, line] of Object.entries(scripts)) {
      writeFileSync(join(bin, name), `#!/bin/sh\n${line}\n`);
      chmodSync(join(bin, name), 0o755);
    }
    const clean = Object.entries(process.env).filter(([name]) => !/^(CONUN_|XDG_|DISPLAY|WAYLAND|DBUS)/.test(name));
    this.#env = {
      ...Object.fromEntries(clean),
      ...{ HOME: home, PATH: `${bin}:${process.env.PATH}`, BROWSER: join(bin, "browser") },
      ...{ CONUN_CONFIG_DIR: home, CONUN_DATA_DIR: home, CONUN_WORK_CORES: "1" },
      ...{ CONUN_FLEET_HOST: "127.0.0.1", CONUN_FLEET_PORT: "0", ...variables },
    };
  }

  /** Spares a test the seconds in which the machine is measured. */
  knowSpeed(): Promise<void> {
    return keepSpeed(this.stateDir, { version: VERSION, cores: 1, stepsPerSecond: 1e9, measuredAt: Date.now() });
  }

  /** A double click, after which the test may ask as the owner too. @returns What the command says, once the browser was given the same address. */
  async click(): Promise<{ readonly url: string; readonly ownerUrl: string; readonly already?: boolean }> {
    const args = ["--conditions=conun-source", MAIN, "page", "--open", "--port", "0", "--output", "json"];
    const child = spawn(process.execPath, args, { env: this.#env, stdio: ["ignore", "pipe", "pipe"] });
    const [ended, err] = [once(child, "close"), text(child.stderr)];
    const [line] = await Promise.race([once(child.stdout, "data"), ended.then(async () => [await err])]);
    const said = JSON.parse(String(line));
    if (said.already) expect(await ended).to.deep.equal([0, null]);
    else this.#end = () => (child.kill("SIGKILL") ? ended : Promise.resolve());
    const opened = join(this.home, "opened");
    await until(
      "the browser opens",
      () => (existsSync(opened) && readFileSync(opened, "utf8").includes(said.ownerUrl)) || undefined,
    );
    this.#url = said.url;
    const ticket = await newTicket(this.stateDir);
    this.#secret = (await this.#ask<{ secret: string }>("owner/enter", { ticket })).secret;
    return said;
  }

  view(): Promise<OwnerView> {
    return this.#ask("owner/view");
  }

  report(): Promise<PageData> {
    return this.#ask("machines.json");
  }

  until(holds: (view: OwnerView) => boolean): Promise<unknown> {
    return until("the page's view", async () => holds(await this.view()) || undefined);
  }

  /** Waits for a step. */
  at<Name extends Step["name"]>(
    name: Name,
    fits = (_: Step & { name: Name }): unknown => true,
  ): Promise<Step & { name: Name }> {
    return until(`the step ${name}`, async () => {
      const step = (await this.view()).step as Step & { name: Name };
      return step.name === name && fits(step) ? step : undefined;
    });
  }

  async does(request: OwnerRequest): Promise<Outcome> {
    const outcome = await this.#ask<Outcome>("owner/act", request);
    if (!outcome.done) expect.fail(`${request.act}: ${JSON.stringify((await this.view()).failure ?? outcome)}`);
    return outcome;
  }

  /** @returns The code of the failure. */
  async refuses(request: OwnerRequest): Promise<string | undefined> {
    expect(await this.#ask("owner/act", request)).to.deep.equal({ done: false });
    return (await this.view()).failure?.code;
  }

  /** Ends the page as a closed window does. */
  async close(): Promise<void> {
    await this.#end?.();
    this.#end = undefined;
  }

  /** Ends the page, and what it has started. */
  async switchOff(): Promise<void> {
    await this.close();
    const service = join(this.home, "systemctl", "pid");
    if (existsSync(service))
      await once(spawn(join(this.home, "bin", "systemctl"), ["stop"], { env: this.#env }), "close");
    const keeper = isLocked(this.stateDir, "keeper") ? lockHolder(this.stateDir, "keeper") : undefined;
    if (keeper !== undefined) process.kill(keeper, "SIGTERM");
    await until("its worker has ended", () => !isLocked(this.stateDir, "keeper") || undefined);
  }

  async #ask<T>(path: string, body?: unknown): Promise<T> {
    const { origin } = new URL(this.#url);
    const headers = { origin, authorization: `Bearer ${this.#secret}`, "content-type": "application/json" };
    const how = body === undefined ? {} : { method: "POST", body: JSON.stringify(body) };
    return (await fetch(this.#url + path, { headers, ...how })).json() as T;
  }
}
