import type { Shape } from "../instrument/live.ts";
import type { Code } from "../wasm/code.ts";
import { Op } from "../wasm/opcodes.ts";

interface Block {
  /** Locals that are live where a branch to it leads. */
  readonly target: Uint32Array;
  /** For an `if`: those that are live where a false condition leads. */
  otherwise: Uint32Array;
}

/**
 * The locals that may be read before they are written again, right after each wanted instruction: for a loop that is its
 * head. One backward pass finds them, repeated until the heads of all loops are stable.
 */
export function liveLocals(
  { op, a, length, tables }: Code,
  shape: Shape,
  locals: number,
  wanted: Uint8Array,
): Map<number, number[]> {
  const words = (locals + 31) >> 5;
  const heads = new Map<number, Uint32Array>();
  const found = new Map<number, Uint32Array>();
  for (let changed = true; changed;) {
    changed = false;
    const blocks: Block[] = [];
    const targetOf = (depth: number): Uint32Array => (blocks[blocks.length - 1 - depth] as Block).target;
    const live = new Uint32Array(words);
    for (let index = length - 1; index >= 0; index--) {
      if (shape.live[index] === 0) continue;
      if (wanted[index]) found.set(index, live.slice());
      const operand = a[index] as number;
      switch (op[index]) {
        case Op.localGet:
          (live[operand >> 5] as number) |= 1 << operand;
          break;
        case Op.localSet:
        case Op.localTee:
          (live[operand >> 5] as number) &= ~(1 << operand);
          break;
        case Op.end: {
          const opener = shape.opener[index] as number;
          if (op[opener] === Op.loop && !heads.has(opener)) heads.set(opener, new Uint32Array(words));
          const target = heads.get(opener) ?? live.slice();
          blocks.push({ target, otherwise: target });
          break;
        }
        case Op.else:
          (blocks.at(-1) as Block).otherwise = live.slice();
          live.set(targetOf(0));
          break;
        case Op.if:
          add(live, (blocks.pop() as Block).otherwise);
          break;
        case Op.loop:
          changed = add((blocks.pop() as Block).target, live) || changed;
          break;
        case Op.block:
          blocks.pop();
          break;
        case Op.br:
          live.set(targetOf(operand));
          break;
        case Op.brIf:
          add(live, targetOf(operand));
          break;
        case Op.brTable:
          live.fill(0);
          for (const depth of tables[operand] as Int32Array) add(live, targetOf(depth));
          break;
        case Op.return:
        case Op.unreachable:
          live.fill(0);
      }
    }
    found.set(ENTRY, live);
  }
  return new Map([...found].map(([index, bits]) => [index, members(bits)]));
}

/** Stands for the place before a function's first instruction. */
export const ENTRY = -1;

/** @returns Whether anything was new. */
function add(into: Uint32Array, from: Uint32Array): boolean {
  let added = 0;
  for (let word = 0; word < into.length; word++) {
    added |= (from[word] as number) & ~(into[word] as number);
    (into[word] as number) |= from[word] as number;
  }
  return added !== 0;
}

function members(bits: Uint32Array): number[] {
  const list: number[] = [];
  bits.forEach((word, at) => {
    for (let rest = word | 0; rest !== 0; rest &= rest - 1) list.push(32 * at + 31 - Math.clz32(rest & -rest));
  });
  return list;
}
