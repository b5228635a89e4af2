import { isOwn, qrText } from "@conun/cli-kit/internal";
import { nearAddresses } from "./address.ts";

/** How a phone joins, for a terminal. @param url Address of the page that computes, with the crew's token. */
export function invitation(url: string): string {
  const lines = ["A phone that opens this address computes for this worker; keep it secret:", "", qrText(url), "", url];
  if (!isOwn(new URL(url).hostname.replace(/^\[|\]$/g, ""))) return lines.join("\n");
  const near = nearAddresses();
  const how = near.length === 0 ? ["--phones ADDRESS"] : near.map((address) => `--phones ${address}`);
  return [
    ...lines,
    "",
    "Only this machine can open it. To let phones of your network in, start with this machine's address there:",
    ...how.map((flag) => `  conun-worker start ${flag}`),
  ].join("\n");
}
