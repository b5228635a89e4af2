/** Large uploads go one at a time, so that a session's first job runs while the inputs of the others are sent. */
import type { LoadedProgram } from "@conun/sdk";
import { Slots } from "./slots.ts";

/** From this size on, an upload fills the link by itself. */
const LARGE_BYTES = 64 * 2 ** 20;

export class UploadTurns {
  readonly #turn = new Slots(1);

  /** Makes the program's upload wait for its turn, if its task has large inputs. */
  applyTo(program: LoadedProgram): void {
    const { uploadFiles: upload, traits } = program;
    if (upload === undefined || (traits.inputBytes ?? 0) < LARGE_BYTES) return;
    const uploadFiles: typeof upload = async (storage, files, signal, keyOf) => {
      using _ = await this.#turn.take(signal);
      return await upload(storage, files, signal, keyOf);
    };
    Object.assign(program, { uploadFiles });
  }
}
