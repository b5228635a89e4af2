import type { LikelySecret } from "@conun/sdk/internal";
import { SCANNED_BYTES, SecretScan } from "@conun/sdk/scripts";
import type { Draft, Inputs } from "./new-draft.ts";

/** Data files, and input files, whose content is searched. The scan runs after every edit. All names are checked. */
const SEARCHED_FILES = 1_000;
const READ_AT_ONCE = 32;

interface Upload {
  readonly path: string;
  readonly content: string | Blob;
}

function uploadsOf(inputs: Inputs): readonly Upload[] {
  if (inputs.from === "files") return inputs.files;
  if (!("text" in inputs)) return [];
  return [{ path: inputs.name ?? "", content: inputs.text }];
}

async function headOf(content: string | Blob): Promise<string | Uint8Array> {
  return typeof content === "string" ? content : new Uint8Array(await content.slice(0, SCANNED_BYTES).arrayBuffer());
}

/** The likely secrets in everything that a draft would publish. Inputs that were typed have an empty path. */
export async function secretsIn({ program, data, inputs }: Draft): Promise<readonly LikelySecret[]> {
  const scan = new SecretScan();
  const check = async ({ path, content }: Upload, index: number): Promise<void> => {
    // A file that cannot be read cannot be uploaded either.
    scan.check(path, index < SEARCHED_FILES ? await headOf(content).catch(() => undefined) : undefined);
  };
  for (const files of [[{ path: program.name, content: program.content }], data, uploadsOf(inputs)]) {
    for (let from = 0; from < files.length; from += READ_AT_ONCE) {
      await Promise.all(files.slice(from, from + READ_AT_ONCE).map((file, i) => check(file, from + i)));
    }
  }
  return scan.found;
}
