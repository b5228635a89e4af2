// The memory that a 2 GB image adds to the requester's command, and to the process of storage and workers.
import { randomBytes } from "node:crypto";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { testImage } from "../../test/lib/podman.ts";
import { ownResidentBytes } from "../lib/processes.ts";
import type { Row } from "../lib/report.ts";
import { type Lab, map, withLab } from "./lab.ts";

const [PIECES, PIECE_BYTES] = [200, 10_000_000];
const LOOK_MS = 25;
const SETTLE_MS = 30_000;

/** The peak MiB of the network's process and of the command, in a job that counts the bytes of a file in its image. */
async function peaks(lab: Lab, name: string, pieces: number): Promise<number[]> {
  const data = join(lab.folder, name);
  await mkdir(data);
  await writeFile(
    join(data, "file"),
    Array(pieces)
      .fill(PIECE_BYTES)
      .values()
      .map((bytes) => randomBytes(bytes)),
  );
  const program = ["--image", await testImage(join(lab.folder, `${name}.oci`), ["wc"]), "--files", data];
  const pids = [lab.pid];
  const most = [0, 0];
  const looking = setInterval(() => {
    for (const [index, pid] of pids.entries()) most[index] = Math.max(most[index] ?? 0, ownResidentBytes(pid));
  }, LOOK_MS);
  const job = { program, command: ["wc", "-c", "/data/file"] };
  const { outputs } = await map(lab, job, [""], (pid) => pids.push(pid)).finally(() => clearInterval(looking));
  if (Number.parseInt(outputs.join(), 10) !== pieces * PIECE_BYTES) throw new Error(`the task printed ${outputs}`);
  return most.map((bytes) => bytes / 2 ** 20);
}

/** A new process holds garbage from its start, which would hide any growth. */
async function settledMiB(pid: number): Promise<number> {
  await sleep(SETTLE_MS);
  return ownResidentBytes(pid) / 2 ** 20;
}

export const imageRows = (): Promise<Row[]> =>
  withLab(async (lab) => {
    const [, command = 0] = await peaks(lab, "small", 1);
    const before = [await settledMiB(lab.pid), command];
    const large = await peaks(lab, "large", PIECES);
    const [network = 0, requester = 0] = large.map((mib, index) => Math.round(mib - (before[index] ?? 0)));
    const note = `requester ${requester} MiB; storage and both workers together ${network} MiB`;
    return [{ name: "image_rss_mib", value: Math.max(network, requester), unit: "MiB", goal: 300, note }];
  });
