// The container runtimes of a worker that runs as root and of a rootless one. They share their images. The first starts its
// containers with crun, and the second with Podman.
import { randomBytes } from "node:crypto";
import { writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { decodeContainerProgram, encodeContainerProgram, splitLog } from "@conun/sdk/runtimes";
import { toHex } from "@conun/vm";
import { trapName } from "@conun/vm/internal";
import { taskFiles } from "@conun/vm/pack";
import { filesArgument } from "../../../sdk/src/files/file-list.ts";
import { findPodman } from "../../../sdk/src/node/containers/podman.ts";
import type { NamedProgram } from "../../../sdk/src/requester/plan/program.ts";
import { containerBench, MIB, shellTask } from "../../../sdk/test/support/containers.ts";
import { bytesAsText, type Run, withoutParents } from "./local.ts";

export const WORKERS = ["root", "rootless"] as const;
export type Worker = (typeof WORKERS)[number];

export interface Task {
  readonly stdin: Uint8Array;
  readonly args: readonly string[];
  /** The files of /in. */
  readonly inputs: Readonly<Record<string, string | Uint8Array>>;
}

const LIMITS = { pages: 8192, outputBytes: 16 * MIB };
const INPUT_BYTES = 256 * MIB;

/**
 * Rootless Podman needs cgroup v2 and a login session, which test machines lack; `test/linux` has them. So this command gives a
 * task what a rootless worker does: it is user 0 without capabilities, in a user namespace whose only id is an ordinary account.
 */
const rootlessPodman = (podman: string): string => `#!/bin/bash
words=()
for word; do
  [[ $word = --runroot=* ]] && state=\${word#*=}
  [[ $word =~ ^--volume=(.*):/in: ]] && chown -R 65534:65534 "\${BASH_REMATCH[1]}"
  if [ "$word" = --user=65534:65534 ]; then
    chmod o+x "$state"
    words+=(--user=0:0 --uidmap=0:65534:1 --gidmap=0:65534:1)
  else
    words+=("$word")
  fi
done
if [[ " $* " = *" run --name="* && " \${words[*]} " != *" --user=0:0 "* ]]; then
  echo "The arguments of podman run no longer name the user that this wrapper replaces." >&2
  exit 125
fi
PATH="${dirname(podman)}:$PATH" exec "${podman}" "\${words[@]}"
`;

export async function openWorkers() {
  const bench = await containerBench();
  const { storage } = bench;
  const podman = join(bench.folder, "podman");
  writeFileSync(podman, rootlessPodman(findPodman() ?? "podman"), { mode: 0o755 });
  const runtimes = { root: await bench.openTested("store"), rootless: await bench.open("store", { podman }) };
  const published = new WeakSet();
  const stored = new Map();

  async function listOf({ inputs }: Task): Promise<string> {
    for (const content of Object.values(inputs)) {
      if (!stored.has(content)) stored.set(content, await storage.put(Buffer.from(content)));
    }
    const files = Object.entries(inputs).map(([path, content]) => [path, stored.get(content)] as const);
    return filesArgument({ files, folders: [] });
  }

  /** Runs a task several times in a row, each with its own seed. No earlier call's container is reused. */
  async function run(worker: Worker, program: Required<NamedProgram>, task: Task, count: number): Promise<Run[]> {
    if (!published.has(program)) await program.publish(storage);
    published.add(program);
    const hasInputs = Object.keys(task.inputs).length > 0;
    const bytes = hasInputs
      ? encodeContainerProgram({ ...decodeContainerProgram(program.bytes), inputBytes: INPUT_BYTES })
      : program.bytes;
    const name = hasInputs ? await listOf(task) : "main";
    using loaded = await runtimes[worker].load(bytes, { storage });
    const runs: Run[] = [];
    while (runs.length < count) {
      const seed = toHex(randomBytes(32));
      const ran = await loaded.run(shellTask("", { stdin: task.stdin, args: task.args, name, seed, limits: LIMITS }));
      const { stdout, files, folders } = taskFiles(splitLog(ran).output);
      const entries = [
        ...[...files].map(([path, content]) => [path, bytesAsText(content)]),
        ...folders.map((path) => [`${path}/`, ""]),
      ];
      const exit = ran.kind === "trapped" ? trapName(ran.code) : ran.code;
      const result = { exit, stdout: bytesAsText(stdout), files: withoutParents(Object.fromEntries(entries)) };
      runs.push({ result, messages: Buffer.from(ran.log ?? []).toString() });
    }
    return runs;
  }

  return { folder: bench.folder, run, close: () => bench.close() };
}
