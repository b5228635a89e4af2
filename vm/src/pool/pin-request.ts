import { type ProgramId, toHex } from "../formats/bytes.ts";
import type { PinnedProgram } from "../pin.ts";
import { broken, readPinned } from "./answers.ts";
import { type Frame, frameOfParts, framePieces, Kind } from "./frames.ts";
import { assemble, decodeCode } from "./pinned-code.ts";

/** What an executor is asked in order to pin a program, and what its answer means. */
export interface PinRequest {
  readonly request: () => readonly Uint8Array[];
  /** Throws ProgramRefused, HostFailure. */
  readonly read: (answer: Frame) => PinnedProgram;
}

/** @param kept The program's pinned code, with which the executor has only to find its id. */
export function pinRequest(program: Uint8Array, kept: Uint8Array | undefined): PinRequest {
  const code = kept && decodeCode(kept);
  return {
    request: () => (code ? frameOfParts(Kind.identify, [program, code.outline]) : framePieces(Kind.pin, [program])),
    read(answer) {
      const { programId, report, module } = readPinned(answer);
      if (report.info === undefined) throw broken("said nothing about the program");
      const ready = code && module.length === 0 ? assemble(program, code) : { module };
      return { ...ready, id: toHex(programId) as ProgramId, info: report.info };
    },
  };
}
