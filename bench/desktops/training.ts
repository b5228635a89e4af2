// Stands in for a container on the virtual clock. It waits, and its checkpoint is copied and restored by the real code.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type CopyEntry, entryOf } from "../../sdk/src/node/containers/checkpoints/copy-file.ts";
import { listFolder } from "../../sdk/src/node/containers/checkpoints/listing.ts";
import { LONGEST_WAIT_SECONDS } from "../../sdk/src/node/containers/checkpoints/save-rhythm.ts";
import { TaskCheckpoint } from "../../sdk/src/node/containers/checkpoints/task-checkpoint.ts";
import { createDirectory } from "../../sdk/src/node/containers/directory.ts";
import { OutputSpool } from "../../sdk/src/node/containers/output-spool.ts";
import type { CheckpointStore } from "../../sdk/src/runtimes/checkpoint-store.ts";
import { WEEK } from "./schedule.ts";

/** A training saves after each epoch. */
export const EPOCH_SECONDS = 600;
/** For starting its container, importing its packages and loading its state. */
const START_SECONDS = 30;
const DISK_BYTES = 2 ** 40;

/** A stretch of running time, which the caller lets pass. */
interface Phase {
  readonly seconds: number;
  readonly isComputing: boolean;
}

/**
 * @param home The machine's folder for containers.
 * @param name The task's, as 64 hexadecimal digits.
 * @returns The task's output, which lists its epochs.
 */
export async function* train(home: string, name: string, store: CheckpointStore): AsyncGenerator<Phase, Uint8Array> {
  const directory = await createDirectory(home);
  const folder = join(directory, "checkpoints", name);
  const roots = { "/checkpoint": folder, "/out": join(directory, "work") };
  const stdout = new OutputSpool(join(directory, "work", name), { outputBytes: 2 ** 20 });
  const checkpoint = new TaskCheckpoint({
    folder,
    key: name,
    store,
    name: () => name,
    secret: undefined,
    diskBytes: DISK_BYTES,
  });
  mkdirSync(folder, { recursive: true });
  await checkpoint.find();
  await checkpoint.restore(roots, stdout);
  const state = join(folder, "epoch");
  const firstEpoch = stdout.bytes > 0 ? Number(readFileSync(state, "utf8")) : 0;
  yield { seconds: START_SECONDS, isComputing: false };
  let [seconds, ahead] = [checkpoint.earlierSeconds + START_SECONDS, 0];
  for (let epoch = firstEpoch + 1; ; epoch++) {
    yield { seconds: EPOCH_SECONDS - ahead, isComputing: true };
    seconds += EPOCH_SECONDS;
    stdout.write(Buffer.from(`${epoch}\n`));
    if (epoch * EPOCH_SECONDS === WEEK.taskSeconds) break;
    writeFileSync(state, `${epoch}`);
    // The worker takes the copy once it is sure that the save has ended.
    ahead = LONGEST_WAIT_SECONDS;
    yield { seconds: ahead, isComputing: true };
    const listed = [...(await listFolder(folder))].map((one) => entryOf(roots, "/checkpoint", ...one));
    const entries = (await Promise.all(listed)) as CopyEntry[];
    await checkpoint.draft({ seconds, entries, stdoutBytes: stdout.bytes, warnings: [] }, roots, stdout);
    await checkpoint.keepDraft();
  }
  await checkpoint.remove(false);
  return stdout.start;
}
