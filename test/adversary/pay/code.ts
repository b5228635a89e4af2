import { type Address, X402_ADDRESSES } from "@conun/contracts";
import { payAddressesOf } from "@conun/contracts/internal";
import { artifactOf, payCode } from "@conun/contracts/internal/deploy";
import { id } from "ethers";
import type { AbiItem } from "../../../sdk/src/protocol/abi/types.ts";
import { DAY } from "../world/prices.ts";

/** Those that hold money, or move it. Lists have tests of their own. */
const NAMES = {
  channels: "BatchSettlement",
  channelCollector3009: "ChannelCollector3009",
  channelCollectorPermit2: "ChannelCollectorPermit2",
  escrow: "AuthCaptureEscrow",
  escrowCollector3009: "EscrowCollector3009",
  escrowCollectorPermit2: "EscrowCollectorPermit2",
  escrowCollectorRefund: "EscrowCollectorRefund",
  exactProxy: "ExactPermit2Proxy",
  permit2: "Permit2Transfers",
  lines: "PayLines",
};
type Name = keyof typeof NAMES;

export interface Placed {
  readonly name: Name;
  /** In lower case. */
  readonly address: Address;
  readonly abi: readonly AbiItem[];
  readonly code: string;
}

const digits = (value: number, bytes: number): string => value.toString(16).padStart(2 * bytes, "0");
const push = (value: number): string => {
  const bytes = Math.ceil(value.toString(16).length / 2);
  return digits(0x5f + bytes, 1) + digits(value, bytes);
};

/** Code that goes on where it would jump to the place that raises an error. */
function withoutCheck(code: string, error: string): string {
  let [selector, shift] = [Number(id(error).slice(0, 10)), 224];
  for (; selector % 2 === 0; selector /= 2) shift++;
  const jumpdest = code.lastIndexOf("5b", code.indexOf(`${push(selector)}${push(shift)}1b`));
  // PUSH2 and JUMPI become a POP of the condition, and three bytes that do nothing.
  return code.replaceAll(`61${digits((jumpdest - 2) / 2, 2)}57`, "505b5b5b");
}

/** Faults on purpose, by which the search shows that it finds something. */
export const BROKEN = {
  notice: ["lines", (code) => code.replaceAll(push(90 * DAY), push(20 * DAY))],
  refunds: ["lines", (code) => withoutCheck(code, "RefundRepeated(bytes32)")],
  ceiling: ["channels", (code) => withoutCheck(code, "ClaimExceedsCeiling()")],
  delay: ["channels", (code) => withoutCheck(code, "WithdrawDelayNotElapsed()")],
} as const satisfies Record<string, readonly [Name, (code: string) => string]>;

/** The contracts for payments as a new chain has them, but for the rule that is named. */
export function payContracts(broken?: string): Placed[] {
  const [, [target, change] = []] = Object.entries(BROKEN).find(([rule]) => rule === broken) ?? [];
  if (broken !== undefined && target === undefined)
    throw new Error(`No rule is called "${broken}": name one of ${Object.keys(BROKEN).join(", ")}.`);
  const [places, codes] = [{ ...X402_ADDRESSES, ...payAddressesOf({}) }, payCode()];
  return (Object.keys(NAMES) as Name[]).map((name) => {
    const real = codes[places[name]] as string;
    const code = name === target && change !== undefined ? change(real) : real;
    if (name === target && code === real) throw new Error(`The rule "${broken}" is not where it was in ${name}.`);
    return {
      name,
      address: places[name].toLowerCase() as Address,
      abi: artifactOf(NAMES[name]).abi as AbiItem[],
      code,
    };
  });
}
