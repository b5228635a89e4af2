// A job of 200 inputs, repeated after one of them has changed.
import type { BenchContext, Row } from "../lib/report.ts";
import { shell, succeeded, withDesktop } from "./desktop.ts";

export function rerunRows({ signal }: BenchContext): Promise<Row[]> {
  return withDesktop(signal, async ({ folder, map, postedTasks }) => {
    await shell("mkdir in; for i in $(seq 200); do echo $i > in/$i; done", folder, signal);
    await succeeded(map("in", "cat", "--check", "0"));
    const before = await postedTasks();
    await shell("echo changed > in/100", folder, signal);
    await succeeded(map("in", "cat", "--check", "0"));
    await shell("for i in $(seq 200); do cmp in/$i in-out/$i; done", folder, signal);
    return [{ name: "rerun_tasks", value: (await postedTasks()) - before, unit: "tasks", goal: 1 }];
  });
}
