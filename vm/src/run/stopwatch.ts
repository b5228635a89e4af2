type Usage = () => { readonly user: number; readonly system: number };

const host = (globalThis as { process?: { threadCpuUsage?: Usage } }).process;

/** Microseconds of CPU time of this thread. Undefined in browsers. */
function cpuTime(): number | undefined {
  const usage = host?.threadCpuUsage?.();
  return usage && usage.user + usage.system;
}

/** Starts to time synchronous work. The result gives its seconds so far, without the time that it waited for a core where that is known. */
export function cpuStopwatch(): () => number {
  const [wall, cpu] = [performance.now(), cpuTime()];
  return () => {
    const elapsed = (performance.now() - wall) / 1e3;
    return cpu === undefined ? elapsed : Math.min(elapsed, ((cpuTime() ?? cpu) - cpu) / 1e6);
  };
}
