import { type Bundle, bundleOf } from "../bundle/bundle.ts";

export type { Bundle };

/** All code of both commands, as one script. */
export const bundle = (file: string): Promise<Bundle> => bundleOf("scripts/release/entry.ts", file);
