import { accessSync, constants } from "node:fs";
import { dirname } from "node:path";
import { workerError } from "../errors.ts";
import { typed } from "../installation/commands.ts";
import { type Origin, thisProgram } from "../installation/program.ts";
import { configurationOf } from "../installation/service/control.ts";
import type { Service } from "../installation/service/service.ts";
import { services } from "../installation/service/services.ts";
import { exchange } from "../installation/update/exchange.ts";
import { type Demands, obtainRelease, type Proof } from "../installation/update/release.ts";
import { unpackProgram, versionOf } from "../installation/update/unpack.ts";
import { Versions } from "../installation/update/versions.ts";
import { workersFrom } from "../installation/update/workers.ts";
import { installedElsewhere } from "../installation/windows/installed-copy.ts";
import { repeatWith } from "../installation/windows/update-copy.ts";
import { readStatus } from "../services/status/status-file.ts";
import { VERSION } from "../version.ts";
import type { CommandContext } from "./context.ts";
import { localState } from "./status.ts";

export interface UpdateOptions extends Demands {
  readonly back?: boolean;
  readonly wait: number;
}

const OTHERWISE: Readonly<Record<Exclude<Origin, "file">, string>> = {
  debian: "Install the newer package: sudo apt install ./conun_VERSION_amd64.deb. It starts a running worker again.",
  npm: "Install the newer packages with npm, then call `conun-worker service install` again if it runs as a service.",
  clone: "Call `git pull`, then `conun-worker service install` again if it runs as a service.",
};

const PROOFS: Readonly<Record<Proof, string>> = {
  "digest beside it":
    "The archive is intact, but not authenticated: anyone who could change it could also change the digest beside it.",
  "digest given": "The archive has the digest that you gave.",
  signature: "The archive is intact, and signed with the key that you named.",
};

/** Replaces this program by another version of it, and the worker that runs as a service with it. */
export async function updateCommand(
  context: CommandContext,
  source: string | undefined,
  options: UpdateOptions,
): Promise<number | undefined> {
  const installed = installedElsewhere();
  if (installed !== undefined) return repeatWith(installed);
  const { origin } = thisProgram();
  if (origin !== "file") {
    throw workerError("UPDATE_ELSEWHERE", "This conun-worker was not installed as one file.", {
      hint: OTHERWISE[origin],
    });
  }
  await replaceProgram(context, process.execPath, source, options);
  return undefined;
}

/** @param program The executable that is replaced. */
export async function replaceProgram(
  context: CommandContext,
  program: string,
  source: string | undefined,
  options: UpdateOptions,
): Promise<void> {
  const { out, signal } = context;
  if ((source === undefined) === (options.back !== true)) {
    throw workerError("USAGE", "Name the archive of a release, or give --back.");
  }
  requireWritable(program);
  const versions = new Versions(program);
  const former = versions.former();
  try {
    const service = await runningService(context);
    const loaded = service === undefined ? context.loaded : configurationOf(service);
    requireNoOther(program, service === undefined ? undefined : readStatus(loaded.stateDir)?.pid);
    const next = source === undefined ? recalled(versions) : await fetched(context, versions, source, options);
    const version = await versionOf(next);
    const schema = source === undefined ? former?.schema : undefined;
    const settings = { version: VERSION, schema, seconds: options.wait, say: out.note };
    await exchange(versions, { service, loaded }, settings, signal);
    const state =
      service === undefined ? "No worker was running; start it when you like." : "The worker is running and ready.";
    const value = { version, before: VERSION, running: service !== undefined };
    out.result(value, `conun-worker is ${version} now, and was ${VERSION}. ${state}\nBack: conun-worker update --back`);
  } finally {
    versions.tidy();
  }
}

async function fetched(
  { out, signal }: CommandContext,
  versions: Versions,
  source: string,
  demands: Demands,
): Promise<string> {
  const room = versions.makeRoom();
  const { archive, proof } = await obtainRelease(source, room, demands, signal);
  out.note(PROOFS[proof]);
  return versions.complete(await unpackProgram(archive, room));
}

function recalled(versions: Versions): string {
  if (versions.former() !== undefined) return versions.recall();
  throw workerError("USAGE", "There is no version from before an update.");
}

/** The service whose worker runs. Throws WORKER_LOCKED if a worker runs otherwise: nobody could start that again. */
async function runningService(context: CommandContext): Promise<Service | undefined> {
  for (const service of services()) {
    if (!(await service.state()).running) continue;
    if (!service.ofSystem || process.getuid?.() === 0) return service;
    throw workerError("SERVICE_UNAVAILABLE", "The system's worker runs, and only root may stop it.", {
      hint: `Call this with sudo: sudo ${typed(thisProgram().command)} update ...`,
    });
  }
  const { running, pid } = await localState(context);
  if (running) throw elsewhere(pid);
  return undefined;
}

/** Refuses while somebody else's worker runs from the same file: it would compute with half of the new version. */
function requireNoOther(program: string, own: number | undefined): void {
  const other = workersFrom(program).find((pid) => pid !== own);
  if (other !== undefined) throw elsewhere(other);
}

const elsewhere = (pid: number | undefined): Error =>
  workerError(
    "WORKER_LOCKED",
    `A worker is running as process ${pid ?? "unknown"}, and this command could not restart it.`,
    {
      hint: "Stop it first: it finishes or releases its batches. Start it again after the update.",
    },
  );

function requireWritable(program: string): void {
  try {
    accessSync(dirname(program), constants.W_OK);
  } catch (cause) {
    throw workerError(
      "UPDATE_ELSEWHERE",
      `You have no write permission for ${dirname(program)}, where the program is installed.`,
      {
        cause,
        hint: "Run this as the user who installed it, for example with sudo. In a container, rebuild the image.",
      },
    );
  }
}
