import type { MapInputs } from "./inputs.ts";

export interface FileOptions {
  readonly files?: unknown;
}

/** Whether a job sends local files, for all of its tasks or for single ones. */
export const sendsFiles = ({ namesFiles }: Pick<MapInputs, "namesFiles">, { files }: FileOptions): boolean =>
  namesFiles === true || files !== undefined;
