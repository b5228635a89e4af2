// What the other packages of this repository share. It is not offered to users, and can change in any release.

export type { Missing } from "../scripts/missing.ts";
export type { LikelySecret } from "../scripts/secrets.ts";
export { encodingOf } from "../scripts/text.ts";
