import { Builtin, type LinkedFunction } from "../shim/link.ts";
import type { Code } from "../wasm/code.ts";
import { MAX_TABLE_ENTRIES } from "../wasm/limits.ts";
import { isArithmeticOrAccess, Op } from "../wasm/opcodes.ts";
import {
  F32,
  type FuncType,
  I32,
  I64,
  type LocalRun,
  NAN_32,
  NAN_64_HIGH,
  V128,
  type ValType,
  VOID,
} from "../wasm/types.ts";
import { Writer } from "../wasm/writer.ts";
import type { FunctionPlan } from "./analyse.ts";
import type { Charges } from "./charge.ts";
import { type CountedLoop, emitGuard, emitRounds, type RoundsTarget } from "./counted.ts";
import type { Helpers, Layout } from "./layout.ts";
import type { Shape } from "./live.ts";
import { type Body, bodyOf, type Meter, meterOf, takesDepth } from "./meter.ts";
import { pollsFirst, usesFuel } from "./polls.ts";
import { canonicaliseVector } from "./vector-nan.ts";
import { CHARGE, COUNTED, DEPTH_CHECK, MEMORY_SHIFT, TABLE_ENTRY_SHIFT } from "./weights.ts";

const NOTHING_PAID = { head: -1, arm: -1, end: -1 };

/**
 * Writes the body of one function of the pinned module.
 *
 * A metered function takes what is left of the steps ("fuel", i64) as last parameter but for the depth, and gives back
 * what remains as last result. Its frame:
 *
 *     block $cold
 *       block $body (result ...)   ;; stands in for the function's own label, so branch depths stay as they were
 *         charge; the instrumented body
 *       end
 *       local.get $fuel
 *       return
 *     end
 *     call $stop                   ;; out of steps, or too deep
 *     unreachable
 */
export function emitFunction(layout: Layout, index: number): Uint8Array {
  const func = layout.program.funcs[index] as LinkedFunction;
  const plan = layout.plan.funcs[index] as FunctionPlan;
  const body = bodyOf(func, layout.metered);
  return new Emitter(
    layout,
    func,
    plan,
    body,
    layout.meter?.(index, body) ?? meterOf(func, body, plan, layout.plan),
  ).emit();
}

class Emitter {
  private readonly layout: Layout;
  private readonly helpers: Helpers;
  private readonly func: LinkedFunction;
  private readonly plan: FunctionPlan;
  private readonly out: Writer;
  private readonly code: Code;
  private readonly bytes: Uint8Array;
  private readonly shape: Shape;
  private readonly sinks: Uint8Array | undefined;
  private readonly vectorSinks: Uint8Array | undefined;
  private readonly charges: Charges | undefined;
  private readonly counted: ReadonlyMap<number, CountedLoop>;
  /** The counted loop that is being written: what is paid; other charges inside test the fuel, since its head does not. */
  private paid = NOTHING_PAID;
  private readonly runs: readonly LocalRun[];
  private readonly params: number;
  private readonly fuel: number;
  private readonly depth: number;
  /** Parameters added: what an index of a declared local moves by. */
  private readonly added: number;
  /** First temporary: after all locals. */
  private readonly temporaries: ValType[] = [];
  private readonly firstTemporary: number;
  private nesting = 0;
  /** Offset in the source module of the instruction that is being written. */
  private at = 0;

  constructor(layout: Layout, func: LinkedFunction, plan: FunctionPlan, body: Body, meter: Meter) {
    this.layout = layout;
    this.helpers = layout.helpers;
    this.func = func;
    this.plan = plan;
    const { context } = func.source;
    this.code = body.code;
    this.bytes = context.module.bytes;
    this.out = new Writer(8 * body.code.length + 64);
    this.shape = body.shape;
    this.sinks = body.sinks;
    this.vectorSinks = body.vectorSinks;
    this.charges = meter.charges;
    this.counted = meter.counted;
    this.runs = context.module.bodies[func.func - context.module.importedFuncs]?.locals ?? [];
    this.params = func.type.params.length;
    this.fuel = this.params;
    this.depth = this.params + 1;
    this.added = plan.prepaid ? 0 : plan.depth ? 2 : 1;
    this.firstTemporary = body.checker.locals.length + this.added;
  }

  private target(func: number): number {
    return this.func.source.target[func] as number;
  }

  /** What follows comes from the instruction at `this.at`, or is added for it. */
  private mark(added: boolean): void {
    this.layout.origins?.mark(this.out.length, this.at, added);
  }

  emit(): Uint8Array {
    const { out, plan, func, helpers, fuel } = this;
    this.at = this.code.at[0] as number;
    this.mark(true);
    if (this.charges) {
      out.op(Op.block, VOID, Op.block);
      this.blockType(func.type);
      this.enter(this.charges.entry);
    }
    this.body();
    if (this.charges) {
      this.mark(true);
      out.get(fuel).op(Op.return, Op.end);
      if (plan.recursive) out.get(fuel).get(this.depth).call(helpers.stop);
      else out.call(helpers.outOfSteps);
      out.op(Op.unreachable, Op.end);
    }
    return this.assemble();
  }

  private blockType(type: FuncType): void {
    if (type.results.length === 0) this.out.byte(VOID);
    else if (type.results.length === 1) this.out.byte(type.results[0] as number);
    else this.out.s32(this.layout.types.intern({ params: [], results: type.results }));
  }

  /** Locals as declared, then the temporaries in use. */
  private assemble(): Uint8Array {
    const body = new Writer(this.out.length + 32);
    body.locals([...this.runs, ...this.temporaries.map((type) => ({ count: 1, type }))]);
    this.layout.origins?.move(body.length);
    body.raw(this.out.view());
    return body.view();
  }

  private temporary(type: ValType): number {
    let at = this.temporaries.indexOf(type);
    if (at < 0) at = this.temporaries.push(type) - 1;
    return this.firstTemporary + at;
  }

  /** Branches to the cold block if the i64 on top is negative. */
  private stopIfNegative(): void {
    this.out
      .i64(0)
      .op(Op.i64LtS)
      .indexed(Op.brIf, this.nesting + 1);
  }

  /** Pays; `test` also stops the task if that was more than was left. */
  private charge(steps: number, test: boolean): void {
    const { out, fuel } = this;
    out.get(fuel).i64(steps).op(Op.i64Sub);
    if (!test) out.set(fuel);
    else {
      out.tee(fuel);
      this.stopIfNegative();
    }
  }

  /**
   * Whether the head of a loop must test the fuel. Every cycle contains a test; a loop whose first straight piece calls
   * a recursive function leaves it to that function's entry.
   */
  private loopTests(head: number): boolean {
    const { code, layout } = this;
    if (pollsFirst(this.func.source, code, head + 1)) return false;
    for (let index = head + 1; index < code.length; index++) {
      const op = code.op[index] as number;
      if (op === Op.call) {
        const callee = this.target(code.a[index] as number);
        if (callee >= 0 && layout.plan.funcs[callee]?.recursive) return false;
      } else if (op <= Op.callIndirect) return true;
    }
    return true;
  }

  /** Charges all rounds of a counted loop before it starts. */
  private chargeRounds(loop: CountedLoop, head: number, charges: Charges): void {
    const { out } = this;
    const { after } = charges;
    const perHead = (after[head] as number) - CHARGE;
    const arm = this.armOf(loop, head);
    const perArm = arm < 0 ? 0 : Math.max(0, (after[arm] as number) - CHARGE);
    out.get(this.fuel);
    emitRounds(this.roundsTarget(), loop);
    out.i64(perHead + perArm).op(Op.i64Mul);
    // The last comparison, or the first round; and this charge.
    out
      .i64(perHead + COUNTED)
      .op(Op.i64Add, Op.i64Sub)
      .tee(this.fuel);
    this.stopIfNegative();
  }

  /** Index of the `if` of a while; -1 of others. */
  private armOf(loop: CountedLoop, head: number): number {
    if (loop.kind !== "while") return -1;
    return this.code.op[head + 2] === Op.if ? head + 2 : head + 4;
  }

  private roundsTarget(): RoundsTarget {
    return { out: this.out, local: (index) => this.moved(index), long: () => this.temporary(I64) };
  }

  /**
   * Writes a counted loop. Where the guard says that its rounds cannot be counted, a second copy follows, which is
   * charged in every round.
   *
   * @returns Index of its last instruction.
   */
  private countedLoop(loop: CountedLoop, head: number, charges: Charges): number {
    const { out } = this;
    this.at = this.code.at[head] as number;
    this.mark(true);
    if (loop.guarded) {
      emitGuard(this.roundsTarget(), loop);
      out.op(Op.if, VOID);
      this.nesting++;
    }
    this.chargeRounds(loop, head, charges);
    this.paid = { head, arm: this.armOf(loop, head), end: loop.end };
    this.range(head, loop.end);
    this.paid = NOTHING_PAID;
    if (loop.guarded) {
      this.at = this.code.at[head] as number;
      this.mark(true);
      out.byte(Op.else);
      this.charge(COUNTED, false);
      this.range(head, loop.end);
      this.mark(true);
      out.byte(Op.end);
      this.nesting--;
    }
    return loop.end;
  }

  /** Index of a local of the program in the pinned function. */
  private moved(local: number): number {
    return local < this.params ? local : local + this.added;
  }

  private enter(entry: number): void {
    const { out, plan } = this;
    if (!plan.recursive) {
      this.charge(entry + CHARGE, plan.tests && !pollsFirst(this.func.source, this.code, 0));
      return;
    }
    // Fuel and depth are tested together: either one negative makes their union negative.
    const rest = plan.reserve - plan.kept;
    out.get(this.fuel).i64(entry + CHARGE + DEPTH_CHECK + (rest > 0 ? 1 : 0));
    out.op(Op.i64Sub).tee(this.fuel);
    out.get(this.depth).i64(plan.kept).op(Op.i64Sub).tee(this.depth);
    if (rest > 0) out.i64(rest).op(Op.i64Sub);
    out.op(Op.i64Or);
    this.stopIfNegative();
  }

  private body(): void {
    const last = this.code.length - 1;
    for (let index = 0; index <= last; index++) {
      const counted = this.code.op[index] === Op.loop ? this.counted.get(index) : undefined;
      if (counted && this.charges) index = this.countedLoop(counted, index, this.charges);
      else this.range(index, index);
    }
  }

  /** Writes the instructions from `first` to `last`. */
  private range(first: number, last: number): void {
    const { code, shape, sinks, charges, out, paid } = this;
    for (let index = first; index <= last; index++) {
      if (shape.live[index] === 0) continue;
      const op = code.op[index] as number;
      const otherwise = op === Op.end ? (charges?.otherwise[index] ?? 0) : 0;
      this.at = code.at[index] as number;
      if (otherwise > 0) {
        this.mark(true);
        out.byte(Op.else);
        this.charge(otherwise, index < paid.end);
      }
      this.mark(false);
      if (isArithmeticOrAccess(op)) this.copy(index);
      else this.instruction(index, op);
      this.mark(true);
      if (sinks?.[index]) this.canonicalise(sinks[index] as number);
      const lanes = this.vectorSinks?.[index] ?? 0;
      if (lanes !== 0) canonicaliseVector(out, lanes, this.temporary(V128));
      const steps = charges?.after[index] ?? 0;
      if (steps === 0 || index === paid.head || index === paid.arm) continue;
      this.charge(steps, op === Op.loop ? this.loopTests(index) : index < paid.end);
    }
  }

  /** `x >= x ? x : NaN`: a branch that is never taken costs engines less than their float select. */
  private canonicalise(type: ValType): void {
    const { out } = this;
    const temporary = this.temporary(type);
    out
      .tee(temporary)
      .get(temporary)
      .op(type === F32 ? Op.f32Ge : Op.f64Ge, Op.if, type);
    out.get(temporary).op(Op.else, type === F32 ? Op.f32Const : Op.f64Const);
    if (type !== F32) out.fixed32(0);
    out.fixed32(type === F32 ? NAN_32 : NAN_64_HIGH);
    out.byte(Op.end);
  }

  private copy(index: number): void {
    const { code } = this;
    const end = index + 1 < code.length ? (code.at[index + 1] as number) : this.bodyEnd();
    this.out.copy(this.bytes, code.at[index] as number, end);
  }

  private bodyEnd(): number {
    const { module } = this.func.source.context;
    return module.bodies[this.func.func - module.importedFuncs]?.end ?? 0;
  }

  private instruction(index: number, op: number): void {
    const { code, out } = this;
    const a = code.a[index] as number;
    switch (op) {
      case Op.block:
      case Op.loop:
      case Op.if:
        this.nesting++;
        out.byte(op);
        if (a >= 0) out.s32(this.layout.types.intern(this.type(a)));
        else out.byte(a + 128);
        return;
      case Op.end:
        this.nesting--;
        out.byte(op);
        return;
      case Op.return:
        if (this.plan.prepaid) out.byte(op);
        else out.indexed(Op.br, this.nesting);
        return;
      case Op.unreachable:
        if (this.charges) {
          this.mark(true);
          out.get(this.fuel).call(this.helpers.trapUnreachable);
          this.mark(false);
        }
        out.byte(op);
        return;
      case Op.localGet:
      case Op.localSet:
      case Op.localTee:
        out.indexed(op, this.moved(a));
        return;
      case Op.globalGet:
      case Op.globalSet:
        if (usesFuel(this.func.source, code, index))
          out.indexed(op === Op.globalGet ? Op.localGet : Op.localSet, this.fuel);
        else out.indexed(op, a + this.func.source.globalBase);
        return;
      case Op.call:
        this.callTo(this.target(a));
        return;
      case Op.callIndirect:
        this.callIndirect(a, code.b[index] as number);
        return;
      case Op.refFunc:
        out.indexed(op, this.layout.funcIndex(this.target(a)));
        return;
      case Op.memoryGrow:
        if (this.charges) {
          this.fuelOnTop();
          out.call(this.helpers.grow);
          this.fuelBack();
        } else this.copy(index);
        return;
      case Op.memoryCopy:
      case Op.memoryFill:
      case Op.memoryInit:
        if (this.charges) this.chargeLength(-MEMORY_SHIFT);
        this.copy(index);
        return;
      case Op.tableInit:
      case Op.tableCopy:
      case Op.tableFill:
        if (this.charges) this.chargeLength(TABLE_ENTRY_SHIFT);
        this.copy(index);
        return;
      case Op.tableGrow:
        if (this.charges) this.chargeTableGrow();
        this.copy(index);
        return;
      default:
        this.copy(index);
    }
  }

  private type(index: number): FuncType {
    return this.func.source.context.module.types[index] as FuncType;
  }

  private callTo(callee: number): void {
    const { out, helpers, layout } = this;
    if (callee === Builtin.exit || callee === Builtin.trap) {
      if (this.charges) this.fuelOnTop();
      else out.i64(0);
      out.call(callee === Builtin.exit ? helpers.exit : helpers.trap).op(Op.unreachable);
      return;
    }
    if (callee < 0) {
      out.call(-1 - callee);
      return;
    }
    const plan = layout.plan.funcs[callee] as FunctionPlan;
    if (!plan.prepaid) this.fuelOnTop(plan.depth);
    out.call(layout.funcIndex(callee));
    if (!plan.prepaid) this.fuelBack();
  }

  /** Passes the fuel, and the remaining depth to a callee that takes it. */
  private fuelOnTop(depth = false): void {
    this.mark(true);
    this.out.get(this.fuel);
    // A caller without a depth calls nothing that reads it.
    if (depth && this.plan.depth) this.out.get(this.depth);
    else if (depth) this.out.i64(0);
    this.mark(false);
  }

  /** Takes what a callee has left of the fuel. */
  private fuelBack(): void {
    this.mark(true);
    this.out.set(this.fuel);
  }

  private callIndirect(type: number, table: number): void {
    const { out, layout } = this;
    const own = this.type(type);
    if (!layout.metered) {
      out.indexed(Op.callIndirect, layout.types.intern(own)).u32(table);
      return;
    }
    const callee = this.temporary(I32);
    const depth = takesDepth(layout.plan, own);
    this.mark(true);
    out.set(callee);
    this.fuelOnTop(depth);
    out.get(callee);
    out.indexed(Op.callIndirect, layout.types.intern(meteredType(own, depth))).u32(table);
    this.fuelBack();
  }

  /** Charges the i32 on top, shifted left (or right if negative), and leaves it there. */
  private chargeLength(shift: number): void {
    const length = this.temporary(I32);
    this.mark(true);
    this.out.tee(length).get(this.fuel).get(length);
    this.chargeTop(shift);
  }

  private chargeTop(shift: number): void {
    const { out } = this;
    out.op(Op.i64ExtendI32U).i64(Math.abs(shift));
    out.op(shift > 0 ? Op.i64Shl : Op.i64ShrU, Op.i64Sub).tee(this.fuel);
    this.stopIfNegative();
    this.mark(false);
  }

  /** As `chargeLength`, but a request beyond any table's size fails and costs nothing. */
  private chargeTableGrow(): void {
    const length = this.temporary(I32);
    this.mark(true);
    const { out } = this;
    out.tee(length).get(this.fuel).get(length).i32(0);
    out.get(length).i32(MAX_TABLE_ENTRIES).op(Op.i32LeU, Op.select);
    this.chargeTop(TABLE_ENTRY_SHIFT);
  }
}

/** The type of a metered function: fuel, and depth if it takes one, behind the parameters; fuel behind the results. */
function meteredType(type: FuncType, depth: boolean): FuncType {
  return { params: [...type.params, I64, ...(depth ? [I64] : [])], results: [...type.results, I64] };
}

/** The type of a function in the pinned module. */
export function pinnedType(func: LinkedFunction, plan: FunctionPlan): FuncType {
  return plan.prepaid ? func.type : meteredType(func.type, plan.depth);
}
