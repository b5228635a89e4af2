import type { Happening } from "@conun/sdk/history";

/** A field of an event, or a part of one: `spec.budget`. `@address` is the contract itself. Large numbers may be text: read them by `BigInt`. */
export function fieldOf({ values, address }: Pick<Happening, "values" | "address">, path: string): unknown {
  if (path === "@address") return address;
  return path.split(".").reduce<unknown>((value, key) => Object(value)[key], values);
}

export const keyOf = ({ transaction, logIndex }: Pick<Happening, "transaction" | "logIndex">): string =>
  `${transaction}-${logIndex}`;
