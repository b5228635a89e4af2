import { typeOf } from "../wasm/check.ts";
import type { Checker } from "../wasm/checker.ts";
import { CLAUSE, type Code } from "../wasm/code.ts";
import { encodeValue } from "../wasm/encode.ts";
import { Op } from "../wasm/opcodes.ts";
import { packPlaces, type RewrittenBody } from "../wasm/places.ts";
import { type Body, EXNREF, type FuncType, type Module, VOID } from "../wasm/types.ts";
import { Writer } from "../wasm/writer.ts";
import { type Flight, zeroOf } from "./flight.ts";
import type { Passing } from "./passing.ts";

/** What bodies share. */
export interface Surroundings {
  readonly flight: Flight;
  readonly passing: Passing;
  /** Index of a type, which is added if the module has none such. */
  readonly typeIndex: (type: FuncType) => number;
  readonly withPlaces: boolean;
}

/** A block of the function as it was written. Blocks that are written here are counted from the function's own, 0. */
interface Frame {
  /** What opened it, or the `catch` that it is in now. */
  op: number;
  /** The block that stands for its label. */
  readonly label: number;
  /** The block behind which an exception lands that is thrown in it; 0 if none can be. */
  pad: number;
  /** Of `try_table`. */
  readonly clauses: Int32Array | undefined;
}

/**
 * Writes a function's body, locals included, without exceptions. To throw is to put the exception in flight, and to branch
 * to the nearest landing pad; a call that may throw is followed by a branch there if one is in flight. A `try` becomes
 *
 *     block (its type)      ;; its label
 *       block               ;; the landing pad
 *         its instructions
 *         br 1
 *       end
 *       for each clause: if the tag is this one, end the flight, push the payload, go on with the handler
 *       br (the next landing pad)
 *     end
 *
 * The last landing pad returns zeros, which no caller looks at.
 */
export function lowerBody(func: number, checker: Checker, around: Surroundings): RewrittenBody {
  return new BodyLowering(func, checker, around).run();
}

class BodyLowering {
  private readonly module: Module;
  private readonly func: number;
  private readonly source: Body;
  private readonly checker: Checker;
  private readonly code: Code;
  private readonly around: Surroundings;
  private readonly flight: Flight;
  private readonly out: Writer;
  private readonly frames: Frame[] = [];
  /** The innermost block that is open. */
  private depth = 0;
  /** Locals for what `catch` has caught, one for each `try` that it is nested in; undefined if nothing asks for it again. */
  private kept: number | undefined;

  constructor(func: number, checker: Checker, around: Surroundings) {
    this.module = checker.module;
    this.func = func;
    this.source = this.module.bodies[func - this.module.importedFuncs] as Body;
    this.checker = checker;
    this.code = checker.code;
    this.around = around;
    this.flight = around.flight;
    this.out = new Writer(2 * (this.source.end - this.source.start) + 64);
    this.kept = this.code.op.includes(Op.rethrow) ? 0 : undefined;
  }

  run(): RewrittenBody {
    const { code, checker, out, flight } = this;
    const places: number[] = [];
    // Only this instruction means something else by the type of its operand.
    const needsTypes = code.op.includes(Op.refIsNull);
    if (code.op.some((op, index) => this.throwsAt(op, code.a[index] as number))) this.open(Op.block, VOID);
    this.frames.push({ op: Op.block, label: 0, pad: this.depth, clauses: undefined });
    for (let index = 0; index < code.length; index++) {
      if (this.around.withPlaces) places.push(out.length, code.at[index] as number);
      this.instruction(index, code.op[index] as number, code.a[index] as number);
      if (needsTypes) checker.step(index);
    }
    const runs = this.source.locals.map(({ count, type }) => ({ count, type: flight.plain(type) }));
    const body = new Writer(out.length + 16 * runs.length + 16);
    body.locals(this.kept ? [...runs, { count: this.kept, type: flight.caught }] : runs).raw(out.view());
    return { bytes: body.view(), places: packPlaces(places) };
  }

  private throwsAt(op: number, a: number): boolean {
    const { call, indirect } = this.around.passing;
    if (op === Op.call) return call[a] === 1;
    if (op === Op.callIndirect) return indirect[a] === 1;
    return op === Op.throw || op === Op.throwRef || op === Op.rethrow;
  }

  private frame(depth: number): Frame {
    return this.frames[this.frames.length - 1 - depth] as Frame;
  }

  private instruction(index: number, op: number, a: number): void {
    const { out, flight, code } = this;
    switch (op) {
      case Op.block:
      case Op.loop:
      case Op.if:
      case Op.try:
      case Op.tryTable:
        this.begin(op, a, op === Op.tryTable ? code.tables[code.b[index] as number] : undefined);
        return;
      case Op.catch:
      case Op.catchAll:
        this.handler(op, a);
        return;
      case Op.end:
        this.end(0);
        return;
      case Op.delegate:
        this.end(a);
        return;
      case Op.br:
      case Op.brIf:
        out.indexed(op, this.depth - this.frame(a).label);
        return;
      case Op.brTable: {
        const labels = code.tables[a] as Int32Array;
        out.indexed(op, labels.length - 1);
        for (const label of labels) out.u32(this.depth - this.frame(label).label);
        return;
      }
      case Op.throw:
        this.unwind(out.call(flight.thrower(a)), this.frame(0));
        return;
      case Op.rethrow:
      case Op.throwRef:
        if (op === Op.rethrow) out.get(this.keeper(a));
        this.unwind(out.call(flight.again(code.at[index] as number)), this.frame(0));
        return;
    }
    if (op === Op.refNull && a === EXNREF) encodeValue(out, zeroOf(flight.caught));
    else if (op === Op.selectTyped && a === EXNREF) out.op(Op.select);
    else if (op === Op.refIsNull && this.checker.stack[this.checker.height - 1] === EXNREF) flight.isNull(out);
    else out.copy(this.module.bytes, code.at[index] as number, code.at[index + 1] as number);
    if (this.throwsAt(op, a)) out.indexed(Op.globalGet, flight.flag).indexed(Op.brIf, this.depth - this.frame(0).pad);
  }

  /** @param type A byte as the binary has it, or all that the block takes and gives. */
  private open(op: number, type: number | FuncType): void {
    this.out.op(op);
    if (typeof type === "number") this.out.byte(type);
    else this.out.s32(this.around.typeIndex(type));
    this.depth++;
  }

  private close(): void {
    this.out.op(Op.end);
    this.depth--;
  }

  private begin(op: number, type: number, clauses: Int32Array | undefined): void {
    const catches = op === Op.try || op === Op.tryTable;
    const whole = this.module.types[type];
    this.open(catches ? Op.block : op, whole ?? this.flight.plain(type + 128));
    const label = this.depth;
    if (catches) this.open(Op.block, whole?.params.length ? { params: whole.params, results: [] } : VOID);
    this.frames.push({ op, label, pad: catches ? this.depth : this.frame(0).pad, clauses });
  }

  /** Leaves the instructions of a `try`, or of the `catch` before: what follows is reached with an exception in flight. */
  private landing({ label }: Frame): void {
    this.out.indexed(Op.br, this.depth - label);
    this.close();
  }

  private handler(op: number, tag: number): void {
    const { out, flight } = this;
    const frame = this.frame(0);
    this.landing(frame);
    frame.op = op;
    frame.pad = this.frame(1).pad;
    if (op === Op.catch) this.unlessTag(tag);
    if (this.kept !== undefined) {
      flight.pack(out);
      out.set(this.keeper(0));
    }
    if (op === Op.catch) flight.payload(out, tag);
    flight.land(out);
  }

  /** Opens a block that is left at once if another exception is in flight. */
  private unlessTag(tag: number): void {
    this.open(Op.block, VOID);
    this.out.indexed(Op.globalGet, this.flight.flag).i32(tag + 1);
    this.out.op(Op.i32Ne, Op.brIf, 0);
  }

  /** The local with what the `catch` at this depth has caught. */
  private keeper(depth: number): number {
    const outer = this.frames.slice(0, -1 - depth).filter(({ op }) => op === Op.catch || op === Op.catchAll).length;
    this.kept = Math.max(this.kept ?? 0, outer + 1);
    return this.checker.locals.length + outer;
  }

  /** @param onwards The frame, counted from outside of this one, in which what it does not catch goes on. */
  private end(onwards: number): void {
    const frame = this.frames.pop() as Frame;
    if (this.frames.length === 0) this.leave();
    else if (frame.op === Op.try || frame.op === Op.catch || frame.op === Op.tryTable) {
      this.landing(frame);
      const { clauses = [] } = frame;
      for (let at = 0; at < clauses.length; at += 3) {
        this.clause(clauses[at] as number, clauses[at + 1] as number, this.frame(clauses[at + 2] as number));
      }
      this.unwind(this.out, this.frame(onwards));
    }
    this.close();
  }

  private clause(kind: number, tag: number, { label }: Frame): void {
    const { out, flight } = this;
    const isOne = (kind & CLAUSE.all) === 0;
    if (isOne) {
      this.unlessTag(tag);
      flight.payload(out, tag);
    }
    if (kind & CLAUSE.ref) flight.pack(out);
    flight.land(out);
    out.indexed(Op.br, this.depth - label);
    if (isOne) this.close();
  }

  private unwind(out: Writer, { pad }: Frame): void {
    if (pad === 0) out.op(Op.unreachable);
    else out.indexed(Op.br, this.depth - pad);
  }

  /** The last landing pad, if there is one. */
  private leave(): void {
    if (this.depth === 0) return;
    this.out.op(Op.return);
    this.close();
    for (const type of typeOf(this.module, this.func).results) encodeValue(this.out, zeroOf(this.flight.plain(type)));
  }
}
