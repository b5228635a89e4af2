import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ContainerRuntime, hostPlatform } from "@conun/sdk/node";
import { encodeContainerProgram } from "@conun/sdk/runtimes";
import { HeliaStorage } from "@conun/storage-node";
import { inputRegion } from "@conun/vm";
import { trapName } from "@conun/vm/internal";
import { taskFiles } from "@conun/vm/pack";
import { TEST_PROGRAMS } from "../../../test/lib/podman.ts";
import { partsOf } from "../../src/files/attachments.ts";
import { hostImage } from "../../src/node/containers/host-image.ts";
import { imageConfig } from "../../src/node/containers/layout.ts";
import { MEDIA_TYPES, memoryBlob } from "../../src/node/images/image.ts";
import { configOf } from "../../src/node/images/read.ts";
import { tarOf } from "../../src/node/packages/tar.ts";

export const MIB = 2 ** 20;
export const text = (bytes) => Buffer.from(bytes).toString();

export const layerOf = async (name, data) => memoryBlob(MEDIA_TYPES.tar, await tarOf([{ name, data }], 0o755));

/** A task whose only argument is a shell script, for a program whose command is `sh -c`. */
export function shellTask(script, { stdin = "", name = "name", args = [script], seed, limits, ...rest } = {}) {
  const region = inputRegion({ stdin: Buffer.from(stdin), args: [name, ...args], seed });
  return { region, limits: { steps: 600_000_000n, pages: 1024, outputBytes: MIB, ...limits }, ...rest };
}

/** A result as the requester reads it. */
export function readResult(result) {
  const { kind, code, output, log } = partsOf(result);
  const { stdout, files, folders } = taskFiles(output);
  const ending = kind === "trapped" ? trapName(code) : code;
  const named = Object.fromEntries([...files].map(([name, content]) => [name, text(content)]));
  return { ending, stdout: text(stdout), log: text(log), files: named, folders };
}

/** The ids of this machine's processes whose command line is exactly these words. */
export function processesOf(...words) {
  const commandLine = (pid) => {
    try {
      return readFileSync(`/proc/${pid}/cmdline`, "utf8");
    } catch {
      return "";
    }
  };
  return readdirSync("/proc").filter((pid) => /^\d+$/.test(pid) && commandLine(pid) === `${words.join("\0")}\0`);
}

/** A folder with real storage, and the runtimes that a test opens in it. */
export async function containerBench() {
  const folder = mkdtempSync(join(tmpdir(), "conun-Containers-"));
  const storage = new HeliaStorage({ dataDir: null, listen: [] });
  await storage.start();
  const base = await hostImage(TEST_PROGRAMS);
  const { Env } = (await configOf(base.config)).config;
  const runtimes = [];
  const store = async ({ open, ...blob }) => {
    const { cid, size } = await storage.put(open());
    return { ...blob, stored: { cid, size } };
  };
  const baseLayers = await Promise.all(base.layers.map(store));

  async function program({ layers = [], config = {}, ...settings } = {}) {
    const all = [...baseLayers, ...(await Promise.all(layers.map(store)))];
    const ids = all.map(({ digest }) => digest);
    return {
      platform: hostPlatform(),
      config: await store(imageConfig(ids, { ...config, Env: [...Env, ...(config.Env ?? [])] })),
      layers: all,
      command: ["sh", "-c"],
      environment: {},
      threads: 1,
      processes: 32,
      diskBytes: 8 * MIB,
      gpus: 0,
      gpuMemoryBytes: 0,
      ...settings,
    };
  }

  return {
    folder,
    storage,
    program,
    load: async (runtime, settings, options) =>
      runtime.load(encodeContainerProgram(await program(settings)), { storage, ...options }),
    async open(name, options) {
      mkdirSync(join(folder, name), { recursive: true });
      runtimes.push(await ContainerRuntime.open({ directory: join(folder, name), ...options }));
      return runtimes.at(-1);
    },
    /** As a worker has it: after the self-test, its tasks start without Podman. */
    async openTested(name, options) {
      const runtime = await this.open(name, options);
      const { ok, cause, detail } = await runtime.selfTest();
      if (!ok || detail.includes("slowly")) throw new Error(cause ?? detail);
      return runtime;
    },
    async close() {
      for (const runtime of runtimes) await runtime.close();
      await storage.stop();
      rmSync(folder, { recursive: true });
    },
  };
}
