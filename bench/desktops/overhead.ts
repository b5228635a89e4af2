// A real task that saves 100 MB after each epoch: to /checkpoint, and to /tmp, which is neither copied nor uploaded.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { storedCopies } from "../../test/lib/moving-training.ts";
import { type StaffedLab, withDesktops } from "../lab/desktops.ts";
import { median, round } from "../lib/figures.ts";
import type { BenchContext, Row } from "../lib/report.ts";

const RUNS = 3;
/** It prints how long it took by the wall clock, which includes the time for which it was frozen. */
const TRAINING = `import hashlib, os, sys, time

os.chdir(sys.argv[1])
state = os.urandom(100_000_000)
began = time.time()
for epoch in range(12):
    hashlib.pbkdf2_hmac("sha256", b"weights", b"epoch", 20_000_000)
    with open("new", "wb") as file:
        file.write(state)
    os.replace("new", "state")
print(time.time() - began)
`;

async function measure({ lab }: StaffedLab, log: BenchContext["log"]): Promise<Row[]> {
  const user = await lab.user("student");
  writeFileSync(join(user.folder, "train.py"), TRAINING);
  const times = { "/tmp": [] as number[], "/checkpoint": [] as number[] };
  const uploads = new Set<string>();
  using _ = setInterval(() => {
    for (const copy of storedCopies(lab)) uploads.add(copy);
  }, 2000);
  for (let run = 0; run < RUNS; run++) {
    for (const [folder, seconds] of Object.entries(times)) {
      const { out } = await user.run(`conun job run train.py --native --arg ${folder} --yes`, {
        input: `${run}`,
      });
      seconds.push(Number(out));
      log(`${folder}: ${out.trim()} s`);
    }
  }
  if (uploads.size < RUNS) throw new Error(`Only ${uploads.size} copies were uploaded.`);
  const [saving, plain] = [median(times["/checkpoint"]), median(times["/tmp"])];
  const note = `${saving.toFixed(1)} s against ${plain.toFixed(1)} s; ${uploads.size} uploads in ${RUNS} runs`;
  return [{ name: "checkpoint_overhead", value: round(saving / plain), unit: "x", goal: 1.05, note }];
}

export const overheadRows = ({ signal, log }: BenchContext): Promise<Row[]> =>
  withDesktops(signal, (staffed) => measure(staffed, log), { machines: 1, threads: 1 });
