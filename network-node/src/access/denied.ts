import { QUOTA_ERROR } from "@conun/sdk/protocol";
import { Refusal } from "../gateway/calls.ts";

/** Refuses a call that an invitation's terms do not allow. Clients classify a refused transaction by the first two words. */
export const denied = (why: string): Refusal => new Refusal(QUOTA_ERROR, `not authorized: ${why}`);
