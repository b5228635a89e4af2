import type { HostFailure } from "@conun/vm";
import type { Cgroup } from "./cgroup.ts";
import type { Ending } from "./ending.ts";
import type { ContainerSpec } from "./run-arguments.ts";
import type { Sentinel } from "./sentinel.ts";
import type { Volume } from "./volumes.ts";

/** The file in a container's folder that gets the id of its first process. */
export const PID_FILE = "pid";

/** A container whose files are in place. */
export interface LaunchSpec extends ContainerSpec {
  /** The folder of its files. Its name is also the container's. */
  readonly folder: string;
  readonly volumes: readonly Volume[];
}

/** Controls one container, through Podman or through crun alone: docs/design/containers.md, "Starting a container". */
export interface Launch {
  /** False once another process has evicted the container's image. */
  readonly hasImage: boolean;
  /** The descriptors of its standard streams must stay open until this settles. */
  start(streams: readonly [number, number, number]): Promise<Sentinel>;
  /** @param pid The id of the container's first process. */
  cgroup(pid: number): Cgroup | undefined;
  setPaused(isPaused: boolean): Promise<void>;
  /** Why the container ended, given the exit code of its sentinel and its standard error. */
  ending(status: number, log: string): Promise<Ending | HostFailure>;
  /** Removes the container, also if it is running or paused. */
  remove(): Promise<void>;
}
