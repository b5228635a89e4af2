// What an executor answers when it is asked to pin; loaded then.
import { toBytes } from "../formats/bytes.ts";
import { ProgramRefused, pin } from "../pin.ts";
import { encodeJson, encodePinned, type Frame, frameOf, Kind } from "./frames.ts";
import { pinCode } from "./pinned-code.ts";

export function answerPin({ kind, payload }: Frame, collectGarbage?: () => void): Uint8Array {
  try {
    if (kind === Kind.pinCode) return frameOf(Kind.code, pinCode(payload, collectGarbage) ?? new Uint8Array(0));
    const { module, id, info } = pin(payload);
    return encodePinned({ programId: toBytes(id), report: { ok: true, problems: [], info }, module });
  } catch (error) {
    if (error instanceof ProgramRefused) return frameOf(Kind.refused, encodeJson(error.report));
    throw error;
  }
}
