import { readFile } from "node:fs/promises";
import { failure } from "../../errors/failure.ts";
import { languageOf } from "../../scripts/program.ts";

export const isRScript = (path: string): boolean => /\.r$/i.test(path);

/** @throws ConunError `ARGUMENT_INVALID`, `PROGRAM_UNREADABLE`. */
export async function readScript(path: string): Promise<Uint8Array> {
  if (languageOf(path) !== "python" && !isRScript(path)) {
    throw failure(
      "ARGUMENT_INVALID",
      `${path} is not a Python script or an R script, and only those can be built into an image.`,
      {
        hint: "Run other programs as a command after --, with --env or --image.",
      },
    );
  }
  return readFile(path).catch((cause: unknown) => {
    throw failure("PROGRAM_UNREADABLE", `The program at ${path} cannot be read.`, {
      cause,
      hint: "Name an existing file.",
    });
  });
}
