// Load this file on demand, never "@conun/sdk/members" itself. The front page imports from that entry, and once the entry
// is a dynamic import's target, the bundler puts all that it exports, and ethers, into the front page's scripts.
export { drawAllowance } from "@conun/sdk/members";
