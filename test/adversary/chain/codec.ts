// The ABI's encoding on strings of hex digits. The coder of ethers takes longer than the EVM does for the call.
import type { Result } from "ethers";
import { decodeValue, enumMembers } from "../../../sdk/src/protocol/abi/decode.ts";
import type { AbiParameter } from "../../../sdk/src/protocol/abi/types.ts";

/** Values by the names that an ABI gives them, as the SDK has them; addresses are in lower case. */
export type Fields = Readonly<Record<string, unknown>>;

/** A value that its parameter cannot take. */
export class Misfit extends Error {}

const WORD = 64;
const word = (value: bigint | number): string => value.toString(16).padStart(WORD, "0");
const padded = (digits: string): string => digits.padEnd(Math.ceil(digits.length / WORD) * WORD, "0");

interface Shape {
  /** Of a list: what it holds, and how many if that is fixed. */
  readonly element: AbiParameter | undefined;
  readonly length: number | undefined;
  readonly dynamic: boolean;
  /** Digits that it takes among its neighbours. */
  readonly head: number;
}

const shapes = new WeakMap<AbiParameter, Shape>();

export function shapeOf(parameter: AbiParameter): Shape {
  const known = shapes.get(parameter);
  if (known !== undefined) return known;
  const { type, internalType = type, components } = parameter;
  const [list, digits] = /\[(\d*)\]$/.exec(type) ?? [];
  const cut = (text: string): string => text.slice(0, -(list as string).length);
  const element = list === undefined ? undefined : { ...parameter, type: cut(type), internalType: cut(internalType) };
  const length = digits ? Number(digits) : undefined;
  const parts = (element === undefined ? (components ?? []) : Array<AbiParameter>(length ?? 0).fill(element)).map(
    shapeOf,
  );
  const dynamic = list === "[]" || type === "bytes" || type === "string" || parts.some((part) => part.dynamic);
  const head = dynamic || parts.length === 0 ? WORD : parts.reduce((sum, part) => sum + part.head, 0);
  const shape = { element, length, dynamic, head };
  shapes.set(parameter, shape);
  return shape;
}

/** @throws Misfit */
export function encode(parameters: readonly AbiParameter[], values: readonly unknown[]): string {
  const size = parameters.reduce((sum, parameter) => sum + shapeOf(parameter).head, 0);
  let heads = "";
  let tails = "";
  for (const [i, parameter] of parameters.entries()) {
    const digits = encodeOne(parameter, values[i]);
    if (shapeOf(parameter).dynamic) {
      heads += word((size + tails.length) / 2);
      tails += digits;
    } else heads += digits;
  }
  return heads + tails;
}

function encodeOne(parameter: AbiParameter, value: unknown): string {
  const { type, internalType = type, components } = parameter;
  if (!fits(parameter, value)) throw new Misfit(`${parameter.name}: ${String(value)} is no ${type}`);
  const { element, length } = shapeOf(parameter);
  if (element !== undefined) {
    const list = value as readonly unknown[];
    return (length === undefined ? word(list.length) : "") + encode(Array(list.length).fill(element), list);
  }
  if (components !== undefined) return encode(components, named(components, value as Fields));
  if (typeof value !== "string") return word(BigInt(value as bigint | number | boolean));
  if (type === "address") return value.slice(2).toLowerCase().padStart(WORD, "0");
  if (type === "uint8") return word((enumMembers(internalType) as readonly string[]).indexOf(value));
  const digits = type === "string" ? Buffer.from(value).toString("hex") : value.slice(2);
  return (type === "string" || type === "bytes" ? word(digits.length / 2) : "") + padded(digits);
}

/** Whether a value is of a parameter's type; of lists and structs only the outside is looked at. */
export function fits(parameter: AbiParameter, value: unknown): boolean {
  const { type, internalType = type } = parameter;
  if (shapeOf(parameter).element !== undefined) return Array.isArray(value);
  if (type === "tuple") return typeof value === "object" && value !== null && !Array.isArray(value);
  if (type === "bool") return typeof value === "boolean";
  if (typeof value === "bigint" || typeof value === "number") {
    return type.startsWith("uint") && value >= 0 && BigInt(value) >> BigInt(type.slice(4)) === 0n;
  }
  if (typeof value !== "string") return false;
  if (type === "address") return value.length === 42;
  if (type.startsWith("bytes")) {
    return value.startsWith("0x") && (type === "bytes" || value.length === 2 + 2 * Number(type.slice(5)));
  }
  return type === "string" || (enumMembers(internalType)?.includes(value) ?? false);
}

/** Values in the order of their parameters; those without a name are found by their place. */
export const named = (parameters: readonly AbiParameter[], fields: Fields): unknown[] =>
  parameters.map(({ name }, i) => fields[name || i]);

/** @param digits Without `0x`. */
export function decode(parameters: readonly AbiParameter[], digits: string): Record<string, unknown> {
  const values = decodeList(parameters, digits, 0) as Result;
  return Object.fromEntries(parameters.map((one, i) => [one.name || i, decodeValue(one, values[i])]));
}

function decodeList(parameters: readonly AbiParameter[], digits: string, start: number): unknown[] {
  let at = start;
  return parameters.map((parameter) => {
    const { dynamic, head } = shapeOf(parameter);
    const from = dynamic ? start + 2 * numberAt(digits, at) : at;
    at += head;
    return decodeOne(parameter, digits, from);
  });
}

const numberAt = (digits: string, at: number): number => Number.parseInt(digits.slice(at, at + WORD), 16);

function decodeOne(parameter: AbiParameter, digits: string, at: number): unknown {
  const { type, components } = parameter;
  const { element, length } = shapeOf(parameter);
  if (element !== undefined) {
    return decodeList(Array(length ?? numberAt(digits, at)).fill(element), digits, length ? at : at + WORD);
  }
  if (components !== undefined) return decodeList(components, digits, at);
  if (type === "bytes" || type === "string") {
    const data = digits.slice(at + WORD, at + WORD + 2 * numberAt(digits, at));
    return type === "bytes" ? `0x${data}` : Buffer.from(data, "hex").toString();
  }
  const one = digits.slice(at, at + WORD);
  if (type === "address") return `0x${one.slice(24)}`;
  if (type.startsWith("bytes")) return `0x${one.slice(0, 2 * Number(type.slice(5)))}`;
  return type === "bool" ? one.endsWith("1") : BigInt(`0x${one}`);
}
