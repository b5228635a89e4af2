// What nvidia-smi says about this machine's cards.
import { totalmem } from "node:os";
import type { Nvidia } from "../../runtimes/cuda.ts";
import { execute, findProgram } from "./host.ts";

export const NVIDIA = "nvidia.com/gpu=";

export interface NvidiaCard {
  /** Its CDI name by index. */
  readonly device: string;
  readonly uuid: string;
  readonly model: string;
  readonly memoryBytes: number;
}

export interface ComputeProcess {
  /** Of its card. */
  readonly uuid: string;
  readonly pid: number;
  /** Undefined where the driver does not tell. */
  readonly memoryBytes: number | undefined;
}

const MIB = 2 ** 20;

/** The groups of each line that matches. None if there is no nvidia-smi, or if it fails, as it does without a driver. */
async function query(flag: string, line: RegExp): Promise<(string | undefined)[][]> {
  const program = findProgram("nvidia-smi");
  if (program === undefined) return [];
  const asking = execute(program, [flag, "--format=csv,noheader,nounits"], { timeout: 30_000 });
  const { stdout } = await asking.catch(() => ({ stdout: "" }));
  return [...stdout.matchAll(line)].map((match) => match.slice(1));
}

export const cardNamed = (cards: readonly NvidiaCard[], device: string): NvidiaCard | undefined =>
  cards.find((card) => device === card.device || device === NVIDIA + card.uuid);

/** A card without memory of its own, as in a DGX Spark, uses the system's. */
export async function nvidiaCards(): Promise<NvidiaCard[]> {
  const line = /^(\d+), (\S+), (?:(\d+)|\[N\/A\]|\[Not Supported\]), (.+)$/gm;
  const rows = await query("--query-gpu=index,uuid,memory.total,name", line);
  return rows.map(([index, uuid = "", mebibytes, model = ""]) => ({
    device: NVIDIA + index,
    uuid,
    model,
    memoryBytes: mebibytes === undefined ? totalmem() : Number(mebibytes) * MIB,
  }));
}

/** The driver, and the lowest compute capability of these devices. Undefined if none of them is an NVIDIA card. */
export async function nvidiaOf(devices: readonly string[]): Promise<Nvidia | undefined> {
  if (!devices.some((device) => device.startsWith(NVIDIA))) return undefined;
  const [[driver] = []] = await query("--query-gpu=driver_version", /^(\d+)\.[\d.]+$/gm);
  if (driver === undefined) return undefined;
  // Old drivers refuse a query with this field.
  const rows = await query("--query-gpu=index,uuid,compute_cap", /^(\d+), (\S+), (\d+\.\d+)$/gm);
  const capabilities = rows
    .filter(([index, uuid]) => devices.includes(NVIDIA + index) || devices.includes(NVIDIA + uuid))
    .map(([, , capability]) => Number(capability));
  return { driver: Number(driver), ...(capabilities.length > 0 && { capability: Math.min(...capabilities) }) };
}

export async function computeProcesses(): Promise<ComputeProcess[]> {
  const rows = await query("--query-compute-apps=gpu_uuid,pid,used_memory", /^(\S+), (\d+), (?:(\d+)|\[.*\])$/gm);
  return rows.map(([uuid = "", pid, mebibytes]) => ({
    uuid,
    pid: Number(pid),
    memoryBytes: mebibytes === undefined ? undefined : Number(mebibytes) * MIB,
  }));
}
