// What an executor answers when it is asked to pin; loaded then.
import { toBytes } from "../formats/bytes.ts";
import { type PinnedProgram, ProgramRefused, pin } from "../pin.ts";
import { encodeJson, encodePinned, type Frame, frameOf, Kind, splitParts } from "./frames.ts";
import { identify, pinCode } from "./pinned-code.ts";

export function answerPin({ kind, payload }: Frame, collectGarbage?: () => void): Uint8Array {
  try {
    if (kind === Kind.pinCode) return frameOf(Kind.code, pinCode(payload, collectGarbage) ?? new Uint8Array(0));
    if (kind === Kind.pin) return answerOf(pin(payload));
    const [program, outline] = splitParts(payload) as [Uint8Array, Uint8Array];
    const known = identify(program, outline);
    return answerOf(known ? { ...known, module: new Uint8Array(0) } : pin(program));
  } catch (error) {
    if (error instanceof ProgramRefused) return frameOf(Kind.refused, encodeJson(error.report));
    throw error;
  }
}

function answerOf({ module, id, info }: PinnedProgram): Uint8Array {
  return encodePinned({ programId: toBytes(id), report: { ok: true, problems: [], info }, module });
}
