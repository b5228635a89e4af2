/** How the making of a program is followed, and ended. */
export interface Following {
  /** Called before something is done that takes long once, with what it costs in time, disk and memory. */
  readonly onNotice?: ((text: string) => void) | undefined;
  /** Called while something is fetched or compiled. @param share From 0 to 1. */
  readonly onProgress?: ((text: string, share: number) => void) | undefined;
  readonly signal?: AbortSignal | undefined;
}

export const megabytes = (bytes: number): string => `${Math.max(1, Math.round(bytes / 1e6))} MB`;
