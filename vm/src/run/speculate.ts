import { canonicalisedLanes, F32X4, VECTOR_CANONICAL_LENGTH } from "../instrument/vector-nan.ts";
import { CANONICAL_LENGTH, canonicalisation } from "../machine/lower/canonical.ts";
import { EXPORTS } from "../shim/host.ts";
import { Status } from "../trap.ts";
import { checkModule, codeOf, openFunction, referencedFunctions } from "../wasm/check.ts";
import type { Code } from "../wasm/code.ts";
import { decode } from "../wasm/decode.ts";
import { PINNED_SCALE } from "../wasm/limits.ts";
import { Op } from "../wasm/opcodes.ts";
import { bodiesOf, bodyPieces, CODE_SECTION, replaceSections } from "../wasm/sections.ts";
import { type Body, countLocals, F32, F64, type Module, V128, type ValType, VOID } from "../wasm/types.ts";
import { vectorNumber } from "../wasm/vectors.ts";
import { Writer } from "../wasm/writer.ts";
import { coveredTests } from "./covered.ts";

/** Floats, or vectors of them, that are added up instead of being made canonical. */
interface Sum {
  readonly type: ValType;
  readonly add: (out: Writer) => Writer;
  /** Compares the two values on top: 1 if they are equal in all lanes, which a NaN is not. */
  readonly equal: (out: Writer) => Writer;
}

const scalar = (type: ValType, add: number, equal: number): Sum => ({
  type,
  add: (out) => out.op(add),
  equal: (out) => out.op(equal),
});
const vectors = (shape: string, bits: string): Sum => ({
  type: V128,
  add: (out) => out.vector(vectorNumber(`${shape}.add`)),
  equal: (out) => out.vector(vectorNumber(`${shape}.eq`), vectorNumber(`${bits}.all_true`)),
});
const SINGLE = scalar(F32, Op.f32Add, Op.f32Ge);
const DOUBLE = scalar(F64, Op.f64Add, Op.f64Ge);
const SINGLES = vectors("f32x4", "i32x4");
const DOUBLES = vectors("f64x2", "i64x2");

/** Instructions that make the value on top canonical. */
interface Canonicalisation {
  readonly sum: Sum;
  /** Of a vector; 0 for a single float. */
  readonly lanes: number;
  readonly length: number;
}

function canonicalised({ bytes }: Module, code: Code, index: number): Canonicalisation | undefined {
  if (code.op[index] !== Op.localTee) return undefined;
  const type = canonicalisation(code, index);
  if (type !== 0) return { sum: type === F32 ? SINGLE : DOUBLE, lanes: 0, length: CANONICAL_LENGTH };
  const lanes = canonicalisedLanes(code, index, bytes);
  if (lanes === 0) return undefined;
  return { sum: lanes === F32X4 ? SINGLES : DOUBLES, lanes, length: VECTOR_CANONICAL_LENGTH };
}

/** Engines take no more locals in a function. */
const MAX_LOCALS = 50_000;
/** Accumulators of a kind: sums that wait for one another take a loop's time. */
const ACCUMULATORS = 4;
const KINDS = 4;

/**
 * The speculative form of a pinned module: the same charges and tests, but where a loop makes NaNs canonical it only
 * adds the value to an accumulator. A sum with a NaN in it is a NaN, and stays one, so a clean accumulator proves that
 * no NaN was there, and then nothing would have been changed. They are tested where
 * the function returns, and before calls that could end the task by its exit code; a dirty one ends the run with
 * `Status.lost`.
 *
 * A run counts only if it ends as `Status.halted`. Whatever else happens says nothing: run the pinned module then.
 * (Infinities of both signs make a sum a NaN too: that costs time only.)
 *
 * @param pinned The bytes of a pinned module.
 * @returns The module, or `undefined` if it would be the same: no loop makes NaNs canonical.
 */
export function speculate(pinned: Uint8Array): Uint8Array | undefined {
  const module = decode(pinned, PINNED_SCALE);
  const status = module.exports.find(({ name }) => name === EXPORTS.status)?.index;
  if (status === undefined) return undefined;
  const context = checkModule(module);
  const halting = new Halting(module, status);
  const chosen = module.bodies.map((body, index) => {
    const code = codeOf(context, body);
    halting.read(module.importedFuncs + index, code);
    return worthwhile(module, code);
  });
  if (!chosen.includes(true)) return undefined;
  const halts = halting.result();
  const bodies = bodiesOf(pinned).map((before, index) => {
    if (!chosen[index]) return before;
    const func = module.importedFuncs + index;
    const checker = openFunction(context, func);
    const { code } = checker;
    const covered = coveredTests(checker, (at) => canonicalised(module, code, at));
    return new Rewriter(module, module.bodies[index] as Body, code, func, status, halts).body(covered);
  });
  return replaceSections(pinned, new Map([[CODE_SECTION, bodyPieces(bodies)]]));
}

/** Whether a function makes NaNs canonical inside a loop, and is left by `return` or at its end only. */
function worthwhile(module: Module, code: Code): boolean {
  let nesting = 0;
  const loops: number[] = [];
  let found = false;
  const leaves = (depth: number): boolean => depth >= nesting;
  for (let index = 0; index < code.length; index++) {
    const a = code.a[index] as number;
    switch (code.op[index]) {
      case Op.loop:
        loops.push(nesting++);
        break;
      case Op.block:
      case Op.if:
        nesting++;
        break;
      case Op.end:
        nesting--;
        if (loops[loops.length - 1] === nesting) loops.pop();
        break;
      case Op.br:
      case Op.brIf:
        if (leaves(a)) return false;
        break;
      case Op.brTable:
        if ((code.tables[a] as Int32Array).some(leaves)) return false;
        break;
      case Op.localTee:
        if (loops.length > 0 && !found && canonicalised(module, code, index)) found = true;
    }
  }
  return found;
}

/** Finds the functions whose call could end the task as halted. */
class Halting {
  /** The node that stands for indirect calls, behind those of functions. */
  private readonly indirect: number;
  private readonly status: number;
  private readonly callers: number[][];
  private readonly queue: number[] = [];

  constructor(module: Module, status: number) {
    this.indirect = module.funcs.length;
    this.status = status;
    this.callers = Array.from({ length: this.indirect + 1 }, () => []);
    for (const func of referencedFunctions(module)) this.calls(this.indirect, func);
  }

  private calls(caller: number, callee: number): void {
    const callers = this.callers[callee] as number[];
    if (callers.at(-1) !== caller) callers.push(caller);
  }

  read(func: number, code: Code): void {
    for (let index = 0; index < code.length; index++) {
      const a = code.a[index] as number;
      switch (code.op[index]) {
        case Op.globalSet:
          if (a === this.status && !(code.op[index - 1] === Op.i32Const && code.a[index - 1] !== Status.halted))
            this.queue.push(func);
          break;
        case Op.refFunc:
          this.calls(this.indirect, a);
          break;
        case Op.call:
          this.calls(func, a);
          break;
        case Op.callIndirect:
          this.calls(func, this.indirect);
      }
    }
  }

  /** By function index, once all are read. Indirect calls: the entry behind the last. */
  result(): Uint8Array {
    const { queue } = this;
    const halts = new Uint8Array(this.indirect + 1);
    for (let func = queue.pop(); func !== undefined; func = queue.pop()) {
      if (halts[func]) continue;
      halts[func] = 1;
      for (const caller of this.callers[func] as number[]) queue.push(caller);
    }
    return halts;
  }
}

class Rewriter {
  private readonly module: Module;
  private readonly source: Body;
  private readonly code: Code;
  private readonly status: number;
  private readonly halts: Uint8Array;
  private readonly firstLocal: number;
  /** What each accumulator adds up. */
  private readonly accumulators: Sum[] = [];
  /** The accumulator of what is made canonical at an instruction. */
  private readonly places = new Map<number, number>();
  private readonly out = new Writer(4096);

  constructor(module: Module, source: Body, code: Code, func: number, status: number, halts: Uint8Array) {
    this.module = module;
    this.source = source;
    this.code = code;
    this.status = status;
    this.halts = halts;
    const type = module.types[module.funcs[func] as number];
    this.firstLocal = (type?.params.length ?? 0) + countLocals(source.locals);
  }

  /**
   * The body with its locals, in the speculative form or as it was.
   *
   * @param covered Where floats are made canonical that need not be added up.
   */
  body(covered: ReadonlySet<number>): Uint8Array {
    const { code, out, source, accumulators } = this;
    if (this.firstLocal + KINDS * ACCUMULATORS <= MAX_LOCALS) this.plan(covered);
    out.locals([...source.locals, ...accumulators.map(({ type }) => ({ count: 1, type }))]);
    if (accumulators.length === 0) {
      out.raw(this.module.bytes.subarray(source.start, source.end));
      return out.bytes();
    }
    const last = code.length - 1;
    for (let index = 0; index <= last; index++) {
      const found = canonicalised(this.module, code, index);
      if (found) {
        this.copy(index, index + 1);
        const place = this.places.get(index);
        if (place !== undefined) found.sum.add(out.get(code.a[index] as number).get(place)).set(place);
        index += found.length - 1;
        continue;
      }
      if (index === last || this.leaves(index)) this.test();
      this.copy(index, index + 1);
    }
    return out.bytes();
  }

  /** Finds what is added up, and where: accumulators take turns within a loop. */
  private plan(covered: ReadonlySet<number>): void {
    const { code } = this;
    const turns = new Map<Sum, number>();
    for (let index = 0; index < code.length; index++) {
      if (code.op[index] === Op.loop) turns.clear();
      const sum = covered.has(index) ? undefined : canonicalised(this.module, code, index)?.sum;
      if (!sum) continue;
      const turn = turns.get(sum) ?? 0;
      turns.set(sum, (turn + 1) % ACCUMULATORS);
      this.places.set(index, this.accumulator(sum, turn));
    }
  }

  /** The local that is the `turn`th accumulator of a kind. */
  private accumulator(sum: Sum, turn: number): number {
    const own = this.accumulators.flatMap((one, place) => (one === sum ? [place] : []));
    return this.firstLocal + (own[turn] ?? this.accumulators.push(sum) - 1);
  }

  private leaves(index: number): boolean {
    const { code, halts } = this;
    const op = code.op[index];
    if (op === Op.call) return halts[code.a[index] as number] === 1;
    if (op === Op.callIndirect) return halts[halts.length - 1] === 1;
    return op === Op.return;
  }

  private copy(from: number, to: number): void {
    const { at, length } = this.code;
    const end = to < length ? (at[to] as number) : this.source.end;
    this.out.copy(this.module.bytes, at[from] as number, end);
  }

  private test(): void {
    const { out } = this;
    for (const sum of new Set(this.accumulators)) {
      const first = this.accumulator(sum, 0);
      out.get(first);
      this.accumulators.forEach((one, place) => {
        if (one === sum && this.firstLocal + place !== first) sum.add(out.get(this.firstLocal + place));
      });
      sum.equal(out.tee(first).get(first)).op(Op.i32Eqz, Op.if, VOID);
      out.i32(Status.lost).indexed(Op.globalSet, this.status).op(Op.unreachable, Op.end);
    }
  }
}
