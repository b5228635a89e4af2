// The separate files that c4cdf50f keeps per job, written by its own functions without a chain.
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pack } from "./archive.ts";
import type { Release } from "./release.ts";

export const SIDECARS = {
  jobId: `0x${"ab".repeat(32)}`,
  retry: { jobId: `0x${"cd".repeat(32)}`, tasks: [1] },
  owner: "0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266",
  names: ["small.txt", "large.txt"],
} as const;

type Functions = Record<string, (...args: unknown[]) => Promise<unknown>>;

export async function recordSidecars(release: Release, folder: string, out: string): Promise<void> {
  const home = join(folder, "sidecars");
  const { jobId, retry, owner, names } = SIDECARS;
  const call = async (file: string, name: string, ...args: unknown[]): Promise<unknown> => {
    const functions = await release.module<Functions>(`cli/src/commands/job/${file}.ts`);
    return (functions[name] as Functions[string])(...args);
  };
  mkdirSync(home);
  process.env.CONUN_DATA_DIR = join(home, "data");
  const source = { csv: join(home, "limits.csv"), program: "primes.wasm" };
  writeFileSync(source.csv, "limit\n10\n1000\n");
  const inputs = (await call("inputs", "openInputs", source, source)) as { rows: unknown; close(): Promise<void> };
  await call("source", "rememberSource", jobId, source, inputs);
  await call("joined", "rememberTable", jobId, join(home, "table.csv"), inputs.rows);
  await call("joined", "writeTable", jobId, { written: () => undefined });
  await call("names", "rememberNames", jobId, names);
  await call("liars", "rememberLiars", jobId, [owner]);
  await call("retries", "rememberRetry", jobId, retry);
  await call("retries", "rememberFolder", jobId, join(home, "out"));
  await call("program-name", "rememberProgram", jobId, release.path("examples/primes/primes.wasm"));
  await inputs.close();
  pack(home, join(out, "sidecars.br"));
}
