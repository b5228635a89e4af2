// Like index.ts, for code that needs Node.
export { isTemporary, requirePrivate, temporaryBeside, writeAtomic, writePrivate } from "../node/atomic.ts";
export { isInside, misencodedName } from "../node/upload/paths.ts";
export { thisUser } from "../node/user.ts";
export { checkedResults } from "../requester/segments/links.ts";
