import type { FilesOptions } from "@conun/sdk/internal/node";
import type { JobRequest } from "@conun/sdk/internal/request";

/** What a command's options say about the files that it packs. */
export interface UploadFlags
  extends Pick<JobRequest, "excludeFiles" | "allowSecret">,
    Pick<FilesOptions, "files" | "baseFolder" | "functionFile" | "onSent"> {
  readonly out?: string | undefined;
  readonly join?: string | undefined;
}

/** The same for the SDK. The command's own outputs are never packed. */
export function uploadOptionsOf(flags: UploadFlags): FilesOptions {
  const { files, excludeFiles, allowSecret, baseFolder, functionFile, onSent, out, join } = flags;
  return { files, excludeFiles, allowSecret, baseFolder, functionFile, onSent, outputs: [out, join] };
}
