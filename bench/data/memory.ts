// How much more memory each process takes for a large input or output than for a job of a few bytes.
import { residentByProcess } from "../lib/processes.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { GB, type OneDesktop, randomInput, shell, succeeded, withDesktop } from "./desktop.ts";

const SIZES = [0.5 * GB, 5 * GB];
const LOOK_MS = 100;

interface Case {
  readonly inputBytes: number;
  readonly script: string;
  readonly options: readonly string[];
}

const reading = (bytes: number): Case => ({ inputBytes: bytes, script: "cksum", options: [] });
const writing = (bytes: number): Case => ({
  inputBytes: 1,
  script: `seq ${bytes} | head -c ${bytes}`,
  options: ["--disk", "6144"],
});

/** The peak of each process during a job, in bytes, by its role and its place below that role's command. */
async function peaksOf(
  desktop: OneDesktop,
  name: string,
  job: Case,
  signal: AbortSignal,
): Promise<Map<string, number>> {
  const { folder, validator, worker } = desktop;
  await shell(randomInput(name, job.inputBytes), folder, signal);
  const requester = desktop.map(name, job.script, ...job.options);
  const peaks = new Map<string, number>();
  const looking = setInterval(() => {
    for (const [role, { pid }] of Object.entries({ requester, validator, worker })) {
      for (const [one, bytes] of residentByProcess(pid)) {
        const key = one === pid ? role : `${role}'s child ${one}`;
        peaks.set(key, Math.max(bytes, peaks.get(key) ?? 0));
      }
    }
  }, LOOK_MS);
  await succeeded(requester).finally(() => clearInterval(looking));
  await shell(`(${job.script}) < ${name}/data | cmp - ${name}-out/data*`, folder, signal);
  return peaks;
}

/** Of the process that has grown most. Each case has a new network, so that the disk holds only one at a time. */
function extraMib(job: Case, { signal, log }: BenchContext): Promise<number> {
  return withDesktop(signal, async (desktop) => {
    const small = await peaksOf(desktop, "small", reading(1), signal);
    const large = await peaksOf(desktop, "large", job, signal);
    const extra = [...large].map(([key, bytes]) => ({
      key,
      mib: Math.round((bytes - (small.get(key) ?? 0)) / 2 ** 20),
    }));
    log(`${job.script}: ${extra.map(({ key, mib }) => `${key} ${mib}`).join(", ")}`);
    return Math.max(...extra.map(({ mib }) => mib));
  });
}

export async function memoryRows(context: BenchContext): Promise<Row[]> {
  const figures: { readonly bytes: number; readonly mib: number }[] = [];
  for (const bytes of SIZES) {
    const mib = Math.max(await extraMib(reading(bytes), context), await extraMib(writing(bytes), context));
    figures.push({ bytes, mib });
  }
  const note = figures.map(({ bytes, mib }) => `${mib} at ${bytes / GB} GB`).join(", ");
  return [{ name: "data_rss_mib", value: Math.max(...figures.map(({ mib }) => mib)), unit: "MiB", goal: 300, note }];
}
