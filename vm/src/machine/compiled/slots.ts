import { F32, F64, I32, I64, type ValType } from "../../wasm/types.ts";
import type { CodeLine } from "../line.ts";
import { Flag } from "../table.ts";
import { type Block, isKnown, tests } from "./blocks.ts";

/** A slot of the frame as a function reads it: all 64 bits as I64, or as a float. Each has a local of its own. */
export interface View {
  readonly slot: number;
  readonly type: ValType;
}

/** What an instruction reads of the frame, and what it leaves there. */
interface Access {
  readonly reads: readonly View[];
  /** Slots that are copied to slot `a` as they are. */
  readonly copies: readonly number[];
  /** The slot that it writes; -1 for none. */
  readonly writes: number;
  /** Slots from the first one on, up to the one before the second, hold what others wrote. */
  readonly clobbers: readonly [from: number, to: number] | undefined;
}

const NOTHING: Access = { reads: [], copies: [], writes: -1, clobbers: undefined };
const viewOf = (slot: number, type: ValType): View => ({ slot, type: type === I32 || type === 0 ? I64 : type });
const BULK = 3;

function accessOf(line: CodeLine): Access {
  const { row, flags, a, b, c, low } = line;
  if (row === undefined || !isKnown(line)) return NOTHING;
  const operand = (slot: number, type: ValType, flag: number): View[] =>
    (flags & flag) === 0 ? [viewOf(slot, type)] : [];
  const left = operand(b, row.left, Flag.immB);
  const right = operand(c, row.right, Flag.immC);
  const reads = (...views: View[]): Access => ({ ...NOTHING, reads: views });
  switch (row.shape) {
    case "branch":
    case "switch":
    case "return":
    case "globalSet":
      return reads(viewOf(b, I64));
    case "call":
      return { ...NOTHING, clobbers: [a, Number.POSITIVE_INFINITY] };
    case "callIndirect":
      return { ...reads(viewOf(b, I64)), clobbers: [a, Number.POSITIVE_INFINITY] };
    case "move":
      return { ...NOTHING, copies: (flags & Flag.immB) === 0 ? [b] : [], writes: a };
    case "select":
      return { ...reads(viewOf(c, I64)), copies: [b, low & 0xffff], writes: a };
    case "globalGet":
    case "memorySize":
      return { ...NOTHING, writes: a };
    case "unary":
      return { ...reads(...left), writes: tests(line) ? -1 : a };
    case "binary":
      return { ...reads(...left, ...right), writes: tests(line) ? -1 : a };
    case "load":
      return { ...reads(...left), writes: a };
    case "store":
      return reads(...left, ...right);
    case "bulk":
    case "bulkInit":
    case "bulkTable":
      return { ...NOTHING, clobbers: [a, a + BULK] };
    case "memoryGrow":
    case "tableGet":
    case "tableGrow":
    case "inputWord":
    case "outputWord":
      return { ...NOTHING, clobbers: [a, a + 1] };
    default:
      return NOTHING;
  }
}

/** The types as which a slot is copied that is read as these: one of them has all 64 bits. */
export function copiedAs(types: readonly ValType[]): readonly ValType[] {
  return types.some((type) => type !== F32) ? types : [I64, ...types];
}

/** What a function keeps of its frame in locals, and where a local holds a value that is still read. */
export class Slots {
  /** Views in ascending order of their slots; a view's number is its place. */
  readonly views: readonly View[];
  /** Numbers of the views that must be known where a block begins. */
  readonly entering: (block: number) => number[];
  /** Numbers of the views to read again behind an instruction after which the frame holds what others wrote. */
  readonly reread: ReadonlyMap<number, readonly number[]>;
  readonly #bySlot = new Map<number, number[]>();
  /** First view of each slot and of those behind it. */
  readonly #first: Int32Array;

  constructor(lines: readonly CodeLine[], blocks: readonly Block[]) {
    const access = lines.map(accessOf);
    this.views = viewsOf(access);
    this.views.forEach(({ slot }, number) => {
      const own = this.#bySlot.get(slot);
      if (own) own.push(number);
      else this.#bySlot.set(slot, [number]);
    });
    const slots = (this.views.at(-1)?.slot ?? -1) + 1;
    this.#first = new Int32Array(slots + 1).fill(this.views.length);
    for (let number = this.views.length - 1; number >= 0; number--) {
      this.#first[(this.views[number] as View).slot] = number;
    }
    for (let slot = slots - 1; slot >= 0; slot--) {
      this.#first[slot] = Math.min(this.#first[slot] as number, this.#first[slot + 1] as number);
    }
    const live = this.#follow(access, blocks);
    this.entering = (block) => numbersOf(live[block] as Uint32Array);
    const reread = new Map<number, readonly number[]>();
    blocks.forEach((block) => {
      this.#through(access, block, this.#behind(live, block), (at, numbers) => reread.set(at, numbers));
    });
    this.reread = reread;
  }

  /** Numbers of the views of a slot. */
  of(slot: number): readonly number[] {
    return this.#bySlot.get(slot) ?? [];
  }

  /** Views that are read after each block's beginning, before they are written. */
  #follow(access: readonly Access[], blocks: readonly Block[]): Uint32Array[] {
    const live = blocks.map(() => new Uint32Array((this.views.length + 31) >> 5));
    for (let changed = true; changed;) {
      changed = false;
      for (let index = blocks.length - 1; index >= 0; index--) {
        const block = blocks[index] as Block;
        const found = this.#through(access, block, this.#behind(live, block));
        const known = live[index] as Uint32Array;
        if (found.every((word, at) => word === known[at])) continue;
        known.set(found);
        changed = true;
      }
    }
    return live;
  }

  #behind(live: readonly Uint32Array[], { next }: Block): Uint32Array {
    const all = new Uint32Array((this.views.length + 31) >> 5);
    for (const block of next) {
      const words = live[block] as Uint32Array;
      for (let at = 0; at < all.length; at++) all[at] = (all[at] as number) | (words[at] as number);
    }
    return all;
  }

  /** Goes back through a block, from what is live behind it to what is live before it. */
  #through(
    access: readonly Access[],
    { first, end }: Block,
    live: Uint32Array,
    reread?: (at: number, numbers: number[]) => void,
  ): Uint32Array {
    for (let at = end - 1; at >= first; at--) {
      const { reads, copies, writes, clobbers } = access[at] as Access;
      if (clobbers) {
        const [from, to] = clobbers.map((slot) => this.#first[Math.min(slot, this.#first.length - 1)] as number);
        const taken = clear(live, from as number, to as number);
        if (taken.length > 0) reread?.(at, taken);
      }
      const written = writes === -1 ? [] : this.of(writes);
      for (const number of written) live[number >> 5] = (live[number >> 5] as number) & ~(1 << (number & 31));
      for (const { slot, type } of reads) this.#add(live, slot, type);
      if (copies.length === 0) continue;
      const types = copiedAs(written.map((number) => (this.views[number] as View).type));
      for (const slot of copies) for (const type of types) this.#add(live, slot, type);
    }
    return live;
  }

  #add(live: Uint32Array, slot: number, type: ValType): void {
    const number = this.of(slot).find((one) => (this.views[one] as View).type === type) as number;
    live[number >> 5] = (live[number >> 5] as number) | (1 << (number & 31));
  }
}

/** All views that are read. A slot that is copied is read as its copies are. */
function viewsOf(access: readonly Access[]): View[] {
  const types = new Map<number, Set<ValType>>();
  const typesOf = (slot: number): Set<ValType> => {
    const found = types.get(slot) ?? new Set();
    types.set(slot, found);
    return found;
  };
  for (const { reads } of access) for (const { slot, type } of reads) typesOf(slot).add(type);
  const moves = access.filter(({ copies }) => copies.length > 0);
  for (let changed = true; changed;) {
    changed = false;
    for (const { copies, writes } of moves) {
      const wanted = copiedAs([...typesOf(writes)]);
      for (const slot of copies) {
        const own = typesOf(slot);
        const size = own.size;
        for (const type of wanted) own.add(type);
        changed ||= own.size > size;
      }
    }
  }
  return [...types]
    .sort(([left], [right]) => left - right)
    .flatMap(([slot, own]) => [I64, F32, F64].filter((type) => own.has(type)).map((type) => ({ slot, type })));
}

/** Takes numbers out of a set; gives those that were in it. */
function clear(set: Uint32Array, from: number, to: number): number[] {
  const taken: number[] = [];
  for (let at = from >> 5; at < set.length && at << 5 < to; at++) {
    let word = set[at] as number;
    while (word !== 0) {
      const bit = 31 - Math.clz32(word);
      word &= ~(1 << bit);
      const number = 32 * at + bit;
      if (number >= from && number < to) taken.push(number);
    }
  }
  for (const number of taken) set[number >> 5] = (set[number >> 5] as number) & ~(1 << (number & 31));
  return taken;
}

const numbersOf = (set: Uint32Array): number[] => clear(set.slice(), 0, 32 * set.length);
