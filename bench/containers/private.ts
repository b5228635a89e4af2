// The same job in public and in private, with 10 MB of input per task, on both runtimes.
import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { testImage } from "../../test/lib/podman.ts";
import { median, round } from "../lib/figures.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { map, withLab } from "./lab.ts";

const [TASKS, TASK_BYTES, ROUNDS] = [16, 10_000_000, 3];

export const privateRows = ({ log }: BenchContext): Promise<Row[]> =>
  withLab(async (lab) => {
    const jobs = {
      wasm: { program: [join(import.meta.dirname, "programs", "checksum.c")] },
      container: { program: ["--image", await testImage(join(lab.folder, "image"), ["md5sum"])], command: ["md5sum"] },
    };
    const rows: Row[] = [];
    for (const [name, open] of Object.entries(jobs)) {
      const encrypted = { ...open, program: [...open.program, "--private"] };
      for (const job of [open, encrypted]) await map(lab, job, ["fills the caches"]);
      const ratios: number[] = [];
      for (let run = 0; run < ROUNDS; run++) {
        const inputs = Array.from({ length: TASKS }, () => randomBytes(TASK_BYTES));
        const [first, second] = [await map(lab, open, inputs), await map(lab, encrypted, inputs)];
        if (first.outputs.join() !== second.outputs.join()) throw new Error("the private job has other results");
        log(`${name}: ${first.seconds.toFixed(1)} s in public, ${second.seconds.toFixed(1)} s in private`);
        ratios.push(second.seconds / first.seconds);
      }
      rows.push({ name: `private_${name}`, value: round(median(ratios)), unit: "times", goal: null });
    }
    const value = Math.max(...rows.map((row) => Number(row.value)));
    return [{ name: "private_over_public", value, unit: "times", goal: 1.1 }, ...rows];
  });
