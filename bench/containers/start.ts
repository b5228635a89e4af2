// What a task that does nothing takes in a container whose image is cached.
import { join } from "node:path";
import { buildContainerProgram, ContainerRuntime } from "@conun/sdk/node";
import { HeliaStorage } from "@conun/storage-node";
import { inputRegion } from "@conun/vm";
import { testImage } from "../../test/lib/podman.ts";
import { median, round } from "../lib/figures.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { withFolder } from "./lab.ts";

const RUNS = 21;
const LIMITS = { steps: 60_000_000n, pages: 32_768, outputBytes: 2 ** 20 };

export const startRows = ({ signal }: BenchContext): Promise<Row[]> =>
  withFolder(async (folder) => {
    await using stage = new AsyncDisposableStack();
    const storage = new HeliaStorage({ dataDir: null, listen: [] });
    await storage.start();
    stage.defer(() => storage.stop());
    const runtime = await ContainerRuntime.open({ directory: join(folder, "engine") });
    stage.defer(() => runtime.close());
    await runtime.selfTest();
    const image = await testImage(join(folder, "image"), ["cat"]);
    const program = await buildContainerProgram(undefined, { image, command: ["cat"], signal });
    await program.publish(storage);
    const loaded = stage.use(await runtime.load(program.bytes, { storage, signal }));

    const times: number[] = [];
    for (let run = 0; run < RUNS; run++) {
      const region = inputRegion({ args: ["cat"], stdin: Buffer.from(`${run}`) });
      const began = performance.now();
      const { output } = await loaded.run({ region, limits: LIMITS, key: `${run}`, signal });
      times.push((performance.now() - began) / 1000);
      if (Buffer.from(output).toString() !== `${run}`) throw new Error("the task did not print its input");
    }
    return [
      { name: "container_start_s", value: round(median(times)), unit: "s", goal: 0.6, note: `median of ${RUNS}` },
    ];
  });
