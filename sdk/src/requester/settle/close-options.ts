import type { WriteOptions } from "../../client/write.ts";

export interface CloseOptions extends WriteOptions {
  /** @internal Whether running tasks are being stopped anyway. */
  readonly abandons?: boolean | undefined;
  /** @internal Hears that running tasks may be lost. Default: `console.warn`. */
  readonly onWarning?: ((text: string) => void) | undefined;
}
