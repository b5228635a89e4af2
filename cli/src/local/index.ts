/** What `conun dev` is made of, for those who run more beside it. */
export { temporaryFolder } from "./folder.ts";
export { guard } from "./guard.ts";
