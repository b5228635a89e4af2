import { mkdirSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { Cgroup } from "./cgroup.ts";
import { endingOf, inspect } from "./ending.ts";
import { splitEnvironment } from "./environment.ts";
import { type Launch, type LaunchSpec, PID_FILE } from "./launch.ts";
import type { Podman } from "./podman.ts";
import { HOOK_STAGE, processIdHook } from "./process-ids.ts";
import { containerArguments, lifetimeSeconds } from "./run-arguments.ts";
import { asSentinel } from "./sentinel.ts";

/** A container that `podman run` starts. */
export function podmanLaunch(podman: Podman, spec: LaunchSpec): Launch {
  const { folder } = spec;
  const name = basename(folder);
  return {
    // Podman refuses to remove the image of one of its containers.
    hasImage: true,
    async start(streams) {
      const { file, visible } = splitEnvironment(spec.environment);
      writeFileSync(join(folder, "environment"), file);
      const args = [
        `--pidfile=${join(folder, PID_FILE)}`,
        `--hooks-dir=${writeHooks(spec)}`,
        "--interactive",
        "--sig-proxy=false",
        "--log-driver=passthrough",
        `--timeout=${lifetimeSeconds(spec)}`,
        `--env-file=${join(folder, "environment")}`,
        ...containerArguments({ ...spec, environment: visible }, spec.volumes),
      ];
      return asSentinel(podman.start(name, args, folder, [...streams]));
    },
    cgroup: Cgroup.of,
    async setPaused(isPaused) {
      await podman.call([isPaused ? "pause" : "unpause", name]);
    },
    ending: async (status, log) => endingOf(status, await inspect(podman, name), log),
    remove: () => podman.remove(name),
  };
}

/** Podman takes hooks only from files. @returns Their folder. */
function writeHooks({ folder, environment }: LaunchSpec): string {
  const hooks = join(folder, "hooks");
  const entry = { version: "1.0.0", hook: processIdHook(environment), when: { always: true }, stages: [HOOK_STAGE] };
  mkdirSync(hooks);
  writeFileSync(join(hooks, "process-ids.json"), JSON.stringify(entry));
  return hooks;
}
