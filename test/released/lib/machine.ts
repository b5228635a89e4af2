import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { conunPaths } from "@conun/sdk/node";
import { withLock } from "../../../scripts/lib/lock.ts";
import { mustRun } from "../../../scripts/lib/run.ts";
import { preloads } from "../../lib/preloads.ts";
import { type Program, startCommand } from "../../lib/process.ts";
import { RECORDINGS } from "../recordings.ts";

export const LAST_RELEASE = Object.keys(RECORDINGS).at(-1);
const CHECKOUT = join(conunPaths().cache, "tests", `release-${LAST_RELEASE}`);
export const PATIENCE_SECONDS = 480;

/** Builds the last release once per machine, in place because an installation contains its own path. */
export async function buildLastRelease(): Promise<void> {
  const built = join(CHECKOUT, "built");
  mkdirSync(CHECKOUT, { recursive: true });
  await withLock(`${CHECKOUT}.lock.db`, async () => {
    if (existsSync(built)) return;
    const archive = join(CHECKOUT, "commit.tar");
    await mustRun("git", ["archive", "--format=tar", "-o", archive, LAST_RELEASE]);
    await mustRun("tar", ["-xf", archive, "-C", CHECKOUT]);
    rmSync(archive);
    for (const command of [["install", "--frozen-lockfile"], ["build:contracts"], ["build:app"]]) {
      await mustRun("npx", ["-y", "pnpm@12", ...command], { cwd: CHECKOUT });
    }
    writeFileSync(built, "");
  });
}

/** A computer with a shell, a home folder and one installed release. */
export class Machine {
  /** The checkout whose commands are on the search path. */
  release = CHECKOUT;
  /** Its validator or worker. */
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
      TMPDIR: process.env.TMPDIR,
      HOME: this.folder,
      XDG_CACHE_HOME: join(CHECKOUT, "cache", "user"),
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
  texts(folder: string): string[] {
    const names = readdirSync(join(this.folder, folder)).filter((name) => name.endsWith(".out"));
    return names.sort().map((name) => readFileSync(join(this.folder, folder, name), "utf8").trim());
  }
}
