import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { conunPaths } from "@conun/sdk/node";
import { withLock } from "../../../scripts/lib/lock.ts";
import { buildCheckout } from "../../../scripts/released/checkout.ts";
import { preloads } from "../../lib/preloads.ts";
import { type Program, startCommand } from "../../lib/process.ts";

const COMMIT = "b15f5527";
export const checkoutOf = (commit: string): string => join(conunPaths().cache, "tests", `release-${commit}`);
/** The checkout of the last release of 0.1.0, which docs/operate/upgrade.md also covers. */
export const OLD = checkoutOf(COMMIT);
export const PATIENCE_SECONDS = 480;

/** Builds a checkout once per machine, in place because an installation contains its own path. */
export async function buildOldRelease(commit = COMMIT): Promise<void> {
  const folder = checkoutOf(commit);
  const built = join(folder, "built");
  mkdirSync(folder, { recursive: true });
  await withLock(`${folder}.lock.db`, async () => {
    if (existsSync(built)) return;
    await buildCheckout(commit, folder);
    writeFileSync(built, "");
  });
}

/** A computer with a shell, a home folder and one installed release. */
export class Machine {
  /** The checkout whose commands are on the search path. */
  release = OLD;
  /** Its validator, worker or fleet node. */
  service: Program;
  readonly folder: string;
  readonly env: Record<string, string> = {};
  readonly #opened: AsyncDisposableStack;
  #commands = 0;

  constructor(folder: string, opened: AsyncDisposableStack) {
    mkdirSync(join(folder, "logs"), { recursive: true });
    this.folder = folder;
    this.#opened = opened;
  }

  start(line: string, input?: string): Program {
    const env = {
      PATH: [join(this.release, "bin"), process.env.PATH].join(delimiter),
      PYTHONPATH: join(this.release, "python/src"),
      TMPDIR: process.env.TMPDIR,
      HOME: this.folder,
      XDG_CACHE_HOME: join(OLD, "cache", "user"),
      ...preloads(),
      ...this.env,
    };
    const name = `logs/${++this.#commands}`;
    const program = startCommand("sh", ["-c", `exec ${line}`], { name, folder: this.folder, input, env });
    this.#opened.defer(async () => void (await program.end()));
    return program;
  }

  async run(line: string): Promise<Program> {
    const program = this.start(line);
    if ((await program.ended) !== 0) throw new Error(`${line} has failed:\n${program.out}\n${program.log}`);
    return program;
  }

  /** Runs a command that must fail. @returns Its standard error. */
  async refused(line: string): Promise<string> {
    const program = this.start(line);
    if ((await program.ended) === 0) throw new Error(`${line} has succeeded:\n${program.out}\n${program.log}`);
    return program.log;
  }

  async json(line: string) {
    return JSON.parse((await this.run(`${line} --output json`)).out);
  }

  /** Starts its service. @returns What that prints once it is ready. */
  async serve(line: string, input?: string) {
    this.service = this.start(`${line} --output json`, input);
    const ready = JSON.parse(await this.service.line(PATIENCE_SECONDS));
    if (ready.error !== undefined) throw new Error(`${line} has failed:\n${this.service.out}\n${this.service.log}`);
    return ready;
  }

  write(name: string, content: string | Uint8Array): void {
    writeFileSync(join(this.folder, name), content, { mode: 0o600 });
  }

  /** The outputs in a results folder. */
  outputs(folder: string): Buffer[] {
    const names = readdirSync(join(this.folder, folder)).filter((name) => name.endsWith(".out"));
    return names.sort().map((name) => readFileSync(join(this.folder, folder, name)));
  }

  texts(folder: string): string[] {
    return this.outputs(folder).map((output) => output.toString().trim());
  }
}
