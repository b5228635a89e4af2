/** The input of `job run`. */
import { createHash } from "node:crypto";
import { realpath, stat } from "node:fs/promises";
import { basename, dirname, resolve } from "node:path";
import { withoutCredentials } from "@conun/sdk/internal";
import { requireNoSecretFiles, requireNoSecretInput } from "@conun/sdk/internal/node";
import { featuresOf } from "@conun/sdk/internal/request";
import { readInput } from "../../../files.ts";
import { uploadOptionsOf } from "../../program/upload-options.ts";
import type { CommandOptions } from "../placeholders/command.ts";
import { isLargeInput } from "./folder.ts";
import type { MapInputs } from "./inputs.ts";

/** Its content identifies it, because it may come from a pipe. That of a large file is hashed when it is staged. */
export async function singleInput(
  program: string,
  options: CommandOptions & { readonly input?: string },
  signal: AbortSignal,
): Promise<MapInputs> {
  const { input: file = "-", arg } = options;
  const args = arg && [withoutCredentials(program), ...arg];
  const found = file === "-" ? undefined : await stat(file).catch(() => undefined);
  const isStored = featuresOf(options).container && isLargeInput(found?.size ?? 0);
  const stdin = isStored ? undefined : await readInput(signal, options.input);
  const task = { ...(stdin ? { stdin } : { stdinFile: file }), ...(args && { args }) };
  const digest = createHash("sha256")
    .update(JSON.stringify(args ?? []))
    .update(stdin ?? resolve(file))
    .digest("hex");
  const isFile = found?.isFile() === true;
  if (isFile) await requireNoSecretFiles([{ path: file, target: await realpath(file) }], uploadOptionsOf(options));
  requireNoSecretInput({ stdin: isFile ? undefined : stdin, args }, options, () => "The input");
  return {
    read: () => [task],
    count: 1,
    chunkTasks: 1,
    rows: { columns: ["input"], read: () => [[basename(file)]] },
    origin: { kind: isFile ? "files" : "stdin", folder: dirname(file) },
    notes: [],
    place: `run ${digest}`,
    stamp: () => digest,
    close: async () => undefined,
  };
}
