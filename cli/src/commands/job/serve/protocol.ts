/** The lines of JSON that `conun job serve` reads and writes. */
import { everyCommand, quietUsage, usageText } from "@conun/cli-kit/internal";
import { type Command, CommanderError } from "commander";
import { z } from "zod";
import { cliError } from "../../../errors.ts";
import type { MapCommandOptions } from "../map.ts";

const requestSchema = z.union([
  // `arguments` are those of `job map`, for one task and with `--out`.
  z.object({ id: z.int(), arguments: z.array(z.string()) }),
  // Asks for the machines of a pool; null is the network's.
  z.object({ id: z.int(), machinesOf: z.string().nullable() }),
]);
export type ServeRequest = z.infer<typeof requestSchema>;

export interface MachineSize {
  readonly threads: number;
  /** Bytes. */
  readonly memory: number;
  readonly gpus: number;
}

/** Each line also has its request's `id`. A request ends with `confirmed`, `machines` or `failed`, or with the process. */
export type ServeEvent =
  | { readonly event: "machines"; readonly machines: readonly MachineSize[] }
  | { readonly event: "note"; readonly note: string }
  /** A request that has a `task` is that task of a scheduled job, which it shares with the other requests. */
  | { readonly event: "posted"; readonly jobId: string; readonly task?: number }
  /** The task has succeeded, and its result is in the folder, which is not touched again. */
  | { readonly event: "delivered" }
  | { readonly event: "failed"; readonly code: string; readonly message: string; readonly hint: string };

export interface MapArguments {
  readonly program: string;
  readonly options: MapCommandOptions & { readonly out: string };
  readonly yes: boolean;
}

export function parseRequest(line: string): ServeRequest {
  try {
    return requestSchema.parse(JSON.parse(line));
  } catch (cause) {
    throw cliError("USAGE", "A request must be a line of JSON with `id` and `arguments`.", { cause });
  }
}

/** @param commandLine It forgets each request when it parses the next one. */
export function parseMapArguments(commandLine: Command, words: readonly string[]): MapArguments {
  const isMap = (command: Command): boolean => command.name() === "map" && command.parent?.name() === "job";
  const map = (everyCommand(commandLine).find(isMap) as Command).action(() => undefined);
  quietUsage(commandLine);
  try {
    commandLine.parse(["job", "map", ...words], { from: "user" });
  } catch (error) {
    throw error instanceof CommanderError ? cliError("USAGE", usageText(error)) : error;
  }
  const [program, folder] = map.processedArgs;
  const { out, ...options } = map.opts<MapCommandOptions>();
  const { yes, ...globals } = commandLine.opts();
  if (out === undefined || Object.keys(globals).length > 0)
    throw cliError("USAGE", "A request needs --out, and its only global option is --yes.");
  return { program, options: { ...options, folder, out }, yes: yes === true };
}
