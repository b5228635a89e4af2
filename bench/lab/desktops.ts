// A closed network with a real validator and four desktops, all on this machine.

import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Lab, startLab } from "../../test/lib/lab.ts";
import { testImage } from "../../test/lib/podman.ts";
import type { Program } from "../../test/lib/process.ts";

export const CASE = { tasks: 160, seconds: 20, workers: 4, threads: 4 } as const;

export interface StaffedLab {
  readonly lab: Lab;
  readonly workers: readonly Program[];
  /** A folder with a small image. */
  readonly image: string;
  /** The command that runs a shell script for each line of its input. */
  mapCommand(script: string, ...options: string[]): string[];
}

interface LabOptions {
  readonly isTrusted?: boolean;
  readonly machines?: number;
  readonly threads?: number;
  /** Each worker offers its number as the file `seconds` of the mount `machine`. */
  readonly secondsByWorker?: readonly number[] | undefined;
}

export const numberLines = (count: number): string => [...Array(count).keys()].join("\n");

function offerSeconds(folder: string, seconds: number): Record<string, string> {
  mkdirSync(folder);
  writeFileSync(join(folder, "seconds"), `${seconds}`);
  return { CONUN_CONTAINERS_MOUNTS: `machine=${folder}` };
}

export async function withDesktops<T>(
  signal: AbortSignal,
  work: (staffed: StaffedLab) => Promise<T>,
  { isTrusted = true, machines = CASE.workers, threads = CASE.threads, secondsByWorker }: LabOptions = {},
): Promise<T> {
  const line = `conun network start lab --closed${isTrusted ? " --trusted" : ""}`;
  await using lab = await startLab(line);
  signal.addEventListener("abort", () => void lab[Symbol.asyncDispose](), { once: true });
  const invitation = await lab.invite(`desktops --worker --machines ${machines}`);
  const env = { CONUN_WORK_CORES: `${threads}` };
  const joining = Array.from({ length: machines }, (_, at) => {
    const name = `desktop-${at}`;
    const mount = secondsByWorker && offerSeconds(join(lab.server.folder, name), secondsByWorker[at] as number);
    return lab.desktop(name, invitation, { env: { ...env, ...mount } });
  });
  const workers = await Promise.all(joining);
  const image = await testImage(join(lab.server.folder, "image"), ["sh", "cat", "date", "sleep"]);
  const command = ["conun", "job", "map", "--image", image, "--lines", "-", "--yes"];
  const mapCommand = (script: string, ...options: string[]): string[] => [
    ...command,
    ...options,
    "--",
    "sh",
    "-c",
    script,
  ];
  return await work({ lab, workers, image, mapCommand });
}
