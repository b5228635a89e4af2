import { LOCAL_CHAIN_ID } from "@conun/sdk";
import type { ClientDeployment } from "@conun/sdk/internal";
import { hasMembers } from "@conun/sdk/protocol";
import { LOG_SPAN, REQUESTS_A_SECOND, REQUESTS_AN_HOUR } from "../chain/requests.ts";
import { type CheckResult, ok } from "./check.ts";

const HOURS_A_MONTH = 730;
/** Share of the time in which a worker that finds work all day has something in hand that depends on the next block. */
const USUAL = 0.25;

/** The plan that an RPC service has to give. */
export function requests(deployment: ClientDeployment): CheckResult {
  if (deployment.chainId === LOCAL_CHAIN_ID) return ok("requests", "the local chain needs no RPC plan");
  if (hasMembers(deployment)) return ok("requests", "validators need no RPC plan");
  const { idle, defending, working } = REQUESTS_AN_HOUR;
  const month = (idle * (1 - USUAL) + working * USUAL) * HOURS_A_MONTH;
  const millions = (month / 1e6).toFixed(1);
  return ok(
    "requests",
    `${idle} an hour when idle, up to ${defending} while a result is defended, up to ${working} while it works, ` +
      `${REQUESTS_A_SECOND} a second at most, logs of ${LOG_SPAN.look} blocks at once: a plan with ${millions} million a ` +
      "month, if it works a quarter of the time",
  );
}
