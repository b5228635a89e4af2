import { useInvitation } from "@conun/sdk/members";
import { remembered } from "../browser/remembered.ts";

/** The URL of the validator that serves this page. */
export const servingValidator = (): string => new URL(".", location.href).href.replace(/\/$/, "");

/**
 * Uses the invitation in the page's address, or the one from an earlier visit, for the validator that serves the page.
 *
 * @returns That validator's URL.
 */
export function takeInvitation(): string {
  if (globalThis.location === undefined) return "";
  const validator = servingValidator();
  const given = /^#invitation=([\w-]+)$/.exec(location.hash)?.[1];
  if (given !== undefined) {
    remembered.set("invitation", given);
    // It must not stay in the address bar or the history.
    location.replace("#/");
  }
  const secret = remembered.get("invitation");
  if (secret !== undefined) useInvitation(`${validator}/invite/${secret}`);
  return validator;
}
