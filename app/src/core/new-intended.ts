import type { LikelySecret } from "@conun/sdk/internal";
import type { Brought, Draft } from "./new-draft.ts";

/** Whether the user has confirmed each finding. Until then, nothing is uploaded. */
export const areIntended = (found: readonly LikelySecret[], intended: readonly LikelySecret[]): boolean =>
  found.every(({ path, kind }) => intended.some((one) => one.path === path && one.kind === kind));

/** A draft's files without those that the findings name. Undefined if they name only the program or typed inputs. */
export function withoutSecrets({ data, inputs }: Draft, found: readonly LikelySecret[]): Partial<Draft> | undefined {
  const isKept = (file: Brought): boolean => !found.some(({ path }) => `${file.path}/`.startsWith(`${path}/`));
  const files = inputs.from === "files" ? inputs.files : [];
  if (data.every(isKept) && files.every(isKept)) return undefined;
  return {
    data: data.filter(isKept),
    ...(inputs.from === "files" && { inputs: { ...inputs, files: files.filter(isKept) } }),
  };
}
