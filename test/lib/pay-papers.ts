// All that is signed for the contracts of payments, written down apart from the SDK and from x402's packages.
import { type Address, X402_ADDRESSES as X402 } from "@conun/contracts";
import { payAddressesOf } from "@conun/contracts/internal";
import { AbiCoder, id, keccak256, MaxUint256, Signature, TypedDataEncoder, type Wallet, ZeroAddress } from "ethers";

type Hex = `0x${string}`;
type Values = Readonly<Record<string, unknown>>;
type Key = Pick<Wallet, "address" | "signingKey">;

export type Channel = Readonly<Record<"payer" | "payerAuthorizer" | "receiver" | "receiverAuthorizer", string>> & {
  readonly token: string;
  readonly withdrawDelay: number;
  readonly salt: string;
};
export type Claim = {
  readonly voucher: { readonly channel: Channel; readonly maxClaimableAmount: bigint };
  readonly signature: string;
  readonly totalClaimed: bigint;
};
export type Line = Readonly<Record<"hub" | "merchant" | "till" | "token", string>> & { readonly feeBps: number };
export type Guarantee = { readonly total: bigint; readonly payment: string; readonly signature: string };
export type Refund = { readonly id: string; readonly to: string; readonly amount: bigint };
export type Terms = Readonly<Record<"operator" | "payer" | "receiver" | "token" | "feeReceiver", string>> &
  Readonly<Record<"preApprovalExpiry" | "authorizationExpiry" | "refundExpiry" | "minFeeBps" | "maxFeeBps", number>> &
  Readonly<Record<"maxAmount" | "salt", bigint>>;
export type Transfer = {
  readonly permitted: { readonly token: string; readonly amount: bigint };
  readonly nonce: bigint;
  readonly deadline: bigint | number;
};

const TRANSFER = "TokenPermissions permitted,address spender,uint256 nonce,uint256 deadline";
const PERMISSIONS = "TokenPermissions(address token,uint256 amount)";
const AUTHORIZATION = "(address from,address to,uint256 value,uint256 validAfter,uint256 validBefore,bytes32 nonce)";
const TYPES = {
  channel:
    "ChannelConfig(address payer,address payerAuthorizer,address receiver,address receiverAuthorizer,address token,uint40 withdrawDelay,bytes32 salt)",
  voucher: "Voucher(bytes32 channelId,uint128 maxClaimableAmount)",
  release: "Refund(bytes32 channelId,uint256 nonce,uint128 amount)",
  batch: "ClaimBatch(ClaimEntry[] claims)ClaimEntry(bytes32 channelId,uint128 maxClaimableAmount,uint128 totalClaimed)",
  line: "Line(address hub,address merchant,address till,address token,uint16 feeBps)",
  guarantee: "Guarantee(bytes32 line,uint128 total,bytes32 payment)",
  refund: "Refund(bytes32 line,bytes32 id,address to,uint128 amount)",
  close: "Close(bytes32 line,uint128 total)",
  terms:
    "PaymentInfo(address operator,address payer,address receiver,address token,uint120 maxAmount,uint48 preApprovalExpiry,uint48 authorizationExpiry,uint48 refundExpiry,uint16 minFeeBps,uint16 maxFeeBps,address feeReceiver,uint256 salt)",
  permit: "Permit(address owner,address spender,uint256 value,uint256 nonce,uint256 deadline)",
  receive: `ReceiveWithAuthorization${AUTHORIZATION}`,
  send: `TransferWithAuthorization${AUTHORIZATION}`,
  transfer: `PermitTransferFrom(${TRANSFER})${PERMISSIONS}`,
  deposit: `PermitWitnessTransferFrom(${TRANSFER},DepositWitness witness)DepositWitness(bytes32 channelId)${PERMISSIONS}`,
  exact: `PermitWitnessTransferFrom(${TRANSFER},Witness witness)${PERMISSIONS}Witness(address to,uint256 validAfter)`,
};
type Kind = keyof typeof TYPES;

function structsOf(type: string): Record<string, { name: string; type: string }[]> {
  const fieldOf = (field: string) => ({ type: field.replace(/ .*/, ""), name: field.replace(/.* /, "") });
  const structs = [...type.matchAll(/(\w+)\((.*?)\)/g)];
  return Object.fromEntries(structs.map(([, name, fields = ""]) => [name, fields.split(",").map(fieldOf)]));
}

const encode = (types: string, ...values: unknown[]) =>
  AbiCoder.defaultAbiCoder().encode(types.split(" "), values) as Hex;

/** Signs for one chain, whose token is a `SigningDollar`. Any key signs anything: contracts have to tell. */
export class Papers {
  readonly #chainId: number;
  readonly #domains: Readonly<Record<"channels" | "lines" | "permit2" | "dollar", Values>>;
  /** A search asks for the same many times, and signing takes longer than the EVM does for a call. */
  readonly #made = new Map<string, Hex>();

  constructor(chainId: number, dollar: Address) {
    const domain = (name: string, verifyingContract: string) => ({ name, version: "1", chainId, verifyingContract });
    this.#chainId = chainId;
    this.#domains = {
      channels: domain("x402 Batch Settlement", X402.channels),
      lines: domain("CONPAY Lines", payAddressesOf({}).lines),
      permit2: { name: "Permit2", chainId, verifyingContract: X402.permit2 },
      dollar: domain("Play dollar", dollar),
    };
  }

  channelId = (channel: Channel): Hex => this.#digest(this.#domains.channels, "channel", channel);
  lineId = (line: Line): Hex => this.#digest(this.#domains.lines, "line", line);

  /** A voucher, and the claim of all of it. */
  claim(key: Key, channel: Channel, total: bigint): Claim {
    const voucher = { channelId: this.channelId(channel), maxClaimableAmount: total };
    const signature = this.#sign(key, this.#domains.channels, "voucher", voucher);
    return { voucher: { channel, maxClaimableAmount: total }, signature, totalClaimed: total };
  }

  batch(key: Key, rows: readonly Claim[]): Hex {
    const claims = rows.map(({ voucher: { channel, maxClaimableAmount }, totalClaimed }) => ({
      channelId: this.channelId(channel),
      maxClaimableAmount,
      totalClaimed,
    }));
    return this.#sign(key, this.#domains.channels, "batch", { claims });
  }

  /** A receiver's refund out of a channel. */
  release = (key: Key, channel: Channel, amount: bigint, nonce: bigint): Hex =>
    this.#sign(key, this.#domains.channels, "release", { channelId: this.channelId(channel), nonce, amount });

  guarantee(key: Key, line: Line, total: bigint, payment: string = id("a payment")): Guarantee {
    const signed = { line: this.lineId(line), total, payment };
    return { total, payment, signature: this.#sign(key, this.#domains.lines, "guarantee", signed) };
  }

  refund = (key: Key, line: Line, what: Refund): Hex =>
    this.#sign(key, this.#domains.lines, "refund", { line: this.lineId(line), ...what });

  consent = (key: Key, line: Line, total: bigint): Hex =>
    this.#sign(key, this.#domains.lines, "close", { line: this.lineId(line), total });

  /** An approval (EIP-2612), as `Funds.Permit`. */
  permit(key: Key, spender: string, value: bigint, nonce = 0n): Hex {
    const signed = { owner: key.address, spender, value, nonce, deadline: MaxUint256 };
    const { v, r, s } = Signature.from(this.#sign(key, this.#domains.dollar, "permit", signed));
    return encode("uint256 uint256 uint8 bytes32 bytes32", value, MaxUint256, v, r, s);
  }

  /** A transfer by EIP-3009 that anybody may bring. */
  authorization = (key: Key, signed: Values): Hex => this.#sign(key, this.#domains.dollar, "send", signed);

  /** A transfer by Permit2 without a witness. */
  transfer = (key: Key, transfer: Transfer, spender: string): Hex =>
    this.#sign(key, this.#domains.permit2, "transfer", { ...transfer, spender });

  exact = (key: Key, transfer: Transfer, witness: Values): Hex =>
    this.#sign(key, this.#domains.permit2, "exact", { ...transfer, spender: X402.exactProxy, witness });

  /** What one of the channels' two collectors takes. @param approval For Permit2, from {@link permit}. */
  deposit(key: Key, channel: Channel, amount: bigint, collector: string, nonce = 0n, approval = "0x"): Hex {
    const channelId = this.channelId(channel);
    if (collector.toLowerCase() === X402.channelCollector3009.toLowerCase()) {
      const once = keccak256(encode("bytes32 uint256", channelId, nonce));
      const signature = this.#receipt(key, channel.payer, collector, amount, MaxUint256, once);
      return encode("uint256 uint256 uint256 bytes", 0, MaxUint256, nonce, signature);
    }
    const transfer = { permitted: { token: channel.token, amount }, nonce, deadline: MaxUint256 };
    const signed = { ...transfer, spender: collector, witness: { channelId } };
    const signature = this.#sign(key, this.#domains.permit2, "deposit", signed);
    return encode("uint256 uint256 bytes bytes", nonce, MaxUint256, signature, approval);
  }

  termsHash(terms: Terms): Hex {
    return this.#once(["hash", terms], () => {
      const struct = TypedDataEncoder.from(structsOf(TYPES.terms)).hash(terms);
      return keccak256(encode("uint256 address bytes32", this.#chainId, X402.escrow, struct));
    });
  }

  /** What one of the escrow's two collectors of payments takes. */
  payment(key: Key, terms: Terms, collector: string): Hex {
    const { payer, token, maxAmount: amount, preApprovalExpiry: deadline } = terms;
    const nonce = this.termsHash({ ...terms, payer: ZeroAddress });
    return collector.toLowerCase() === X402.escrowCollector3009.toLowerCase()
      ? this.#receipt(key, payer, collector, amount, deadline, nonce)
      : this.transfer(key, { permitted: { token, amount }, nonce: BigInt(nonce), deadline }, collector);
  }

  #receipt = (key: Key, from: string, to: string, value: bigint, validBefore: bigint | number, nonce: string): Hex =>
    this.#sign(key, this.#domains.dollar, "receive", { from, to, value, validAfter: 0, validBefore, nonce });

  #digest = (domain: Values, kind: Kind, values: Values): Hex =>
    this.#once([kind, values], () => TypedDataEncoder.hash(domain, structsOf(TYPES[kind]), values));

  #sign(key: Key, domain: Values, kind: Kind, values: Values): Hex {
    const digest = this.#digest(domain, kind, values);
    return this.#once([key.address, digest], () => key.signingKey.sign(digest).serialized);
  }

  #once(question: unknown, make: () => string): Hex {
    const text = JSON.stringify(question, (_, value: unknown) => (typeof value === "bigint" ? `${value}` : value));
    const made = this.#made.get(text) ?? (make() as Hex);
    this.#made.set(text, made);
    return made;
  }
}
