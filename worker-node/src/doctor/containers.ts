import type { ContainerCheck } from "@conun/sdk/internal/node";
import type { LoadedConfig } from "../config/load.ts";
import { mountedFolders } from "../config/mounts.ts";
import { openContainers } from "../runtime/containers.ts";
import { allowsContainers } from "../strategy/container-policy.ts";
import { type Check, type CheckResult, fail, ok, warn } from "./check.ts";

const NAME = "containers";
const ALLOW = "conun-worker containers allow --pool NUMBER --requester ADDRESS";

/** Runs the self-test of containers if they are on, and tries the offered GPUs and mounts. @param withGpus Does both in any case. */
export function containersCheck({ config, stateDir }: LoadedConfig, withGpus: boolean): Check {
  const run = async (): Promise<readonly CheckResult[]> => {
    const { pools, requesters, gpus } = config.containers;
    const isOn = allowsContainers(config);
    const isHalfOn = !isOn && pools.length + requesters.length > 0;
    const results = isHalfOn
      ? [warn(NAME, "off: they need both containers.pools and containers.requesters", ALLOW)]
      : [];
    if (!isOn && !withGpus) return results;
    // An owner tries the cards before offering them.
    const tried = withGpus && gpus.length === 0 ? ["all"] : gpus;
    const opened = await openContainers({ ...config, containers: { ...config.containers, gpus: tried } }, stateDir);
    results.push(resultOf(NAME, opened));
    if (!opened.ok) return results;
    const { runtime } = opened;
    try {
      if (runtime.gpus.length === 0 && tried.length > 0) {
        const todo = "Install the NVIDIA driver and container toolkit, or list the cards in containers.gpus.";
        results.push(fail("gpu", "none was found", todo));
      }
      for (const gpu of runtime.gpus) {
        results.push(resultOf(`gpu ${gpu.device}`, await runtime.tryGpu(gpu)));
      }
      for (const name of Object.keys(mountedFolders(config.containers.mounts))) {
        results.push(resultOf(`mount ${name}`, await runtime.tryMount(name)));
      }
      return results;
    } finally {
      await runtime.close();
    }
  };
  return { name: NAME, run };
}

const resultOf = (name: string, check: ContainerCheck): CheckResult =>
  check.ok ? ok(name, check.detail) : fail(name, check.cause, check.fix);
