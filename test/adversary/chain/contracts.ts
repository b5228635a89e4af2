import { Fragment, id } from "ethers";
import type { AbiItem, AbiParameter } from "../../../sdk/src/protocol/abi/types.ts";
import type { Address, Hex } from "../../../sdk/src/protocol/primitives.ts";
import { decode, encode, type Fields, named } from "./codec.ts";
import type { Log } from "./evm.ts";

/** A function, an event or an error. */
export interface Item {
  readonly name: string;
  readonly inputs: readonly AbiParameter[];
  readonly outputs: readonly AbiParameter[];
  readonly stateMutability?: string;
  readonly hash: Hex;
}

/** A function of a deployed contract. */
export interface Callable extends Item {
  readonly contract: string;
  readonly address: Address;
}

/** An event or an error that came. */
export interface Said {
  readonly name: string;
  readonly fields: Fields;
}

const SELECTOR = 10;

/** Where the market's code says `index`, its interfaces and events say `batch`. */
const withUsualName = (input: AbiParameter): AbiParameter =>
  input.type === "uint64" && input.name === "index" ? { ...input, name: "batch" } : input;

/** What is deployed, known by its ABIs alone. */
export class Contracts {
  /** By `contract.function`; where several have one name, the others have their parameters' names after it. */
  readonly functions = new Map<string, Callable>();
  readonly addresses = new Map<string, Address>();
  /** By their hashes; events also by address and hash, since two contracts may name the same fields differently. */
  readonly #said = new Map<string, Item>();

  add(contract: string, address: Address, abi: readonly AbiItem[]): void {
    this.addresses.set(contract, address);
    // The longest first: it keeps its name when a contract gets a shorter one.
    const sorted = abi.toSorted((a, b) => (b.inputs?.length ?? 0) - (a.inputs?.length ?? 0));
    const seen = new Set<string>();
    for (const one of sorted) {
      if (one.name === undefined) continue;
      const hash = id(Fragment.from(one).format()) as Hex;
      if (seen.has(hash)) continue;
      seen.add(hash);
      const item = { outputs: [], ...one, inputs: (one.inputs ?? []).map(withUsualName), name: one.name, hash };
      if (one.type === "event") this.#said.set(hash, item).set(address + hash, item);
      else if (one.type === "error") this.#said.set(hash.slice(0, SELECTOR), item);
      else {
        const name = `${contract}.${one.name}`;
        const other = `${name}(${item.inputs.map((input) => input.name)})`;
        this.functions.set(this.functions.has(name) ? other : name, { ...item, contract, address });
      }
    }
  }

  address(contract: string): Address {
    const address = this.addresses.get(contract);
    if (address === undefined) throw new Error(`No contract is called ${contract}.`);
    return address;
  }

  function(name: string): Callable {
    const found = this.functions.get(name);
    if (found === undefined) throw new Error(`There is no function ${name}.`);
    return found;
  }

  /** @throws Misfit */
  calldata(name: string, args: Fields): Hex {
    const { hash, inputs } = this.function(name);
    return (hash.slice(0, SELECTOR) + encode(inputs, named(inputs, args))) as Hex;
  }

  event({ address, topics: [hash = "0x", ...topics], data }: Log): Said | undefined {
    const item = this.#said.get(address + hash) ?? this.#said.get(hash);
    if (item === undefined) return undefined;
    const inputs = (indexed: boolean) => item.inputs.filter((input) => input.indexed === indexed);
    const indexed = decode(inputs(true), topics.map((topic) => topic.slice(2)).join(""));
    return { name: item.name, fields: { ...indexed, ...decode(inputs(false), data.slice(2)) } };
  }

  error(data: Hex): Said {
    const item = this.#said.get(data.slice(0, SELECTOR));
    return { name: item?.name ?? "Reverted", fields: item ? decode(item.inputs, data.slice(SELECTOR)) : {} };
  }
}
