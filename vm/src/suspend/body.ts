import { zeroOf } from "../exceptions/flight.ts";
import { type CountedLoop, findCounted } from "../instrument/counted.ts";
import { LIVE, type Shape, shapeOf } from "../instrument/live.ts";
import { typeOf } from "../wasm/check.ts";
import { blockType, type Checker } from "../wasm/checker.ts";
import type { Code } from "../wasm/code.ts";
import { encodeValue } from "../wasm/encode.ts";
import { Op } from "../wasm/opcodes.ts";
import { packPlaces, type RewrittenBody } from "../wasm/places.ts";
import { type Body, type FuncType, type Module, type ValType, VECTOR_BLOCK } from "../wasm/types.ts";
import { isVector } from "../wasm/vectors.ts";
import { Writer } from "../wasm/writer.ts";
import { FrameWriter, type Label, labelOf, NO_VALUES, type Scope, type Site, type Surroundings } from "./frame.ts";
import { ENTRY, liveLocals } from "./liveness.ts";

/** Most steps that the meter charges for an instruction, and for one on vectors. */
const STEPS = { scalar: 8, vector: 256 } as const;
/** In compact code only loops of at most so many instructions are copied: a poll costs longer ones little. */
const COMPACT_COPY = 32;
const BULK: ReadonlySet<number> = new Set([Op.memoryCopy, Op.memoryFill, Op.memoryInit]);

/** A block of the function as it was written. */
interface Block {
  readonly op: number;
  readonly label: Label;
  readonly type: FuncType;
  /** Whether it holds a site. Only then it is written differently. */
  readonly isOpen: boolean;
  /** Operands below this height wait in locals while the block runs. */
  readonly base: number;
  readonly scope: Scope;
  /** Of an open `if`: where a false condition leads, until that is placed. */
  otherwise?: Label | undefined;
  /** Of a counted loop: where its copy without polls goes on. */
  readonly done?: Label | undefined;
}

/**
 * Writes a function so that it can be left at its *sites*, and entered there again. Sites are the calls that may suspend,
 * and the loops. A *scope* is the function or a loop; it begins with a poll (see `frame.ts`).
 *
 * Control can only enter a block at its start, so each block that holds a site is opened at the start of its scope, before
 * the poll, and so is one more block that ends at each site. One branch from the poll then reaches any site. At a site
 * the operand stack is empty but for a call's results: operands wait in locals.
 */
export function rewriteBody(func: number, checker: Checker, around: Surroundings): RewrittenBody {
  return new BodyRewriter(func, checker, around).run();
}

/** Reads the function once and lists what to write; which blocks a scope opens is only known at its end. */
class BodyRewriter {
  private readonly func: number;
  private readonly checker: Checker;
  private readonly module: Module;
  private readonly code: Code;
  private readonly shape: Shape;
  private readonly around: Surroundings;
  private readonly frame: FrameWriter;
  private readonly out: Writer;
  /** Types of all locals, the added ones last. */
  private readonly locals: ValType[];
  private readonly temporaries = new Map<number, number>();
  /** Marks the sites, and the blocks that hold one. */
  private readonly isSite: Uint8Array;
  private readonly holdsSite: Uint8Array;
  private readonly live: ReadonlyMap<number, number[]>;
  private readonly counted: ReadonlyMap<number, CountedLoop>;
  private readonly blocks: Block[] = [];
  private readonly writes: (() => void)[] = [];
  private readonly places: number[] = [];
  /** Instructions that are yet to be listed as copied. */
  private readonly pending = { from: 0, to: 0 };

  constructor(func: number, checker: Checker, around: Surroundings) {
    this.func = func;
    this.checker = checker;
    this.module = checker.module;
    this.code = checker.code;
    this.shape = shapeOf(this.code);
    this.around = around;
    this.locals = [...checker.locals];
    this.out = new Writer(8 * this.code.length + 128);
    this.frame = new FrameWriter(this.out, this.locals, this.code.at[0] as number, around);
    this.isSite = new Uint8Array(this.code.length);
    this.holdsSite = new Uint8Array(this.code.length);
    this.findSites();
    this.live = liveLocals(this.code, this.shape, checker.locals.length, this.isSite);
    this.counted = findCounted(this.code, this.shape, () => true);
  }

  run(): RewrittenBody {
    const { code, checker, frame, out } = this;
    const type = typeOf(this.module, this.func);
    const scope = frame.scope(undefined, this.live.get(ENTRY) as number[]);
    this.blocks.push({ op: Op.block, label: labelOf(), type, isOpen: true, base: 0, scope });
    for (let index = 0; index < code.length - 1; index++) {
      if (this.shape.live[index] === 0) checker.step(index);
      else this.instruction(index, code.op[index] as number, code.a[index] as number);
    }
    this.write(() => out.op(Op.return));
    if (this.around.withPlaces) this.places.push(0, code.at[0] as number);
    frame.begin(scope);
    for (const write of this.writes) write();
    frame.end(this.func);
    for (const result of type.results) encodeValue(out, zeroOf(result));
    const { locals } = this.source;
    const added = this.locals.slice(checker.locals.length).map((local) => ({ count: 1, type: local }));
    const body = new Writer(out.length + 6 * (locals.length + added.length) + 8).locals([...locals, ...added]);
    body.raw(out.op(Op.end).view());
    return { bytes: body.view(), places: packPlaces(this.places) };
  }

  private get source(): Body {
    return this.module.bodies[this.func - this.module.importedFuncs] as Body;
  }

  private findSites(): void {
    const { code, isSite, holdsSite } = this;
    const { call, indirect } = this.around.reach;
    const open: number[] = [];
    for (let index = 0; index < code.length; index++) {
      if (this.shape.live[index] === 0) continue;
      const op = code.op[index];
      const a = code.a[index] as number;
      if (op === Op.block || op === Op.loop || op === Op.if) open.push(index);
      else if (op === Op.end) open.pop();
      const suspends = op === Op.call ? call[a] : op === Op.callIndirect && indirect[a];
      if (!suspends && op !== Op.loop && op !== Op.memoryGrow) continue;
      isSite[index] = 1;
      for (let at = open.length - 1; at >= 0 && !holdsSite[open[at] as number]; at--) holdsSite[open[at] as number] = 1;
    }
  }

  private block(depth: number): Block {
    return this.blocks[this.blocks.length - 1 - depth] as Block;
  }

  /** Lists something to write. */
  private write(write: () => unknown): void {
    const { from, to } = this.pending;
    if (to > from) this.writes.push(() => this.copyNow(from, to));
    this.pending.from = this.pending.to = 0;
    this.writes.push(write);
  }

  /** Lists an instruction to be copied; neighbours are copied together. */
  private copy(index: number): void {
    if (this.pending.to !== index) {
      if (this.pending.to > this.pending.from) this.write(() => {});
      this.pending.from = index;
    }
    this.pending.to = index + 1;
  }

  private copyNow(from: number, to: number): void {
    const { at } = this.code;
    const start = at[from] as number;
    for (let index = from; this.around.withPlaces && index < to; index++) {
      this.places.push(this.out.length + (at[index] as number) - start, at[index] as number);
    }
    this.out.copy(this.module.bytes, start, at[to] as number);
  }

  /** The locals in which the operands between two heights wait. */
  private operands(from: number, to: number): number[] {
    const list: number[] = [];
    for (let height = from; height < to; height++) {
      const type = this.checker.stack[height] as ValType;
      const key = 256 * height + type;
      if (!this.temporaries.has(key)) this.temporaries.set(key, this.locals.push(type) - 1);
      list.push(this.temporaries.get(key) as number);
    }
    return list;
  }

  /** Moves the operands from a height on into locals. */
  private spill(from: number, to = this.checker.height): void {
    const locals = this.operands(from, to).reverse();
    if (locals.length > 0) this.write(() => locals.map((local) => this.out.set(local)));
  }

  private reload(from: number, to = this.checker.height): void {
    const locals = this.operands(from, to);
    if (locals.length > 0) this.write(() => locals.map((local) => this.out.get(local)));
  }

  /** Ends a block that its scope opens. */
  private place(scope: Scope, label: Label): void {
    scope.labels.push(label);
    this.write(() => this.frame.close());
  }

  private instruction(index: number, op: number, a: number): void {
    const { frame, checker } = this;
    if (op === Op.block || op === Op.loop || op === Op.if) this.begin(index, op, a);
    else if (op === Op.else) this.otherwise(index);
    else if (op === Op.end) this.end(index);
    else if (op === Op.memoryGrow) this.grow(index);
    else if (this.isSite[index])
      this.call(index, op === Op.call ? typeOf(this.module, a) : (this.module.types[a] as FuncType));
    else {
      if (op === Op.br || op === Op.brIf) {
        const { label } = this.block(a);
        this.write(() => frame.branch(op, label));
      } else if (op === Op.brTable) {
        const labels = Array.from(this.code.tables[a] as Int32Array, (depth) => this.block(depth).label);
        this.write(() => frame.table(labels));
      } else this.copy(index);
      if (op === Op.localSet || op === Op.localTee) this.block(0).scope.assigned.add(a);
      if (op === Op.dataDrop || op === Op.elemDrop) {
        this.write(() => this.out.i32(1).indexed(Op.globalSet, this.around.dropped(op, a)));
      }
      checker.step(index);
    }
  }

  private begin(index: number, op: number, a: number): void {
    const { checker, frame, out } = this;
    const type = blockType(this.module.types, a) as FuncType;
    const outer = this.block(0);
    const { scope } = outer;
    if (!this.holdsSite[index]) {
      const label = labelOf();
      this.copy(index);
      this.write(() => frame.opened(label));
      this.blocks.push({ op, label, type, isOpen: false, base: outer.base, scope });
      checker.step(index);
      return;
    }
    const top = checker.height - (op === Op.if ? 1 : 0);
    const base = top - type.params.length;
    if (a >= 0 || a === VECTOR_BLOCK) this.keepNanRule(outer.base, type.params.length);
    if (op === Op.loop) {
      this.spill(outer.base);
      const [entry, label] = [labelOf(), labelOf(type)];
      const done = this.unpolledCopy(index, entry);
      const inner = this.loop(index, entry, label, base);
      this.blocks.push({ op, label, type, isOpen: true, base, scope: inner, done });
      checker.step(index);
      return;
    }
    const label = labelOf({ params: [], results: type.results });
    const otherwise = op === Op.if ? labelOf() : undefined;
    if (base > outer.base || (otherwise && base < top)) {
      this.spill(outer.base);
      this.reload(otherwise ? top : base);
    }
    if (otherwise) {
      this.write(() => out.op(Op.i32Eqz));
      this.write(() => frame.branch(Op.brIf, otherwise));
      this.reload(base, top);
    }
    this.blocks.push({ op, label, type, isOpen: true, base, scope, otherwise });
    checker.step(index);
  }

  /** The meter makes NaNs canonical where a block with a type index begins (`nan.ts`). An empty one does that here. */
  private keepNanRule(base: number, count: number): void {
    const { stack, height } = this.checker;
    const types = stack.slice(Math.max(base, height - count), height);
    this.write(() => this.out.op(Op.block).s32(this.around.typeIndex({ params: types, results: types })));
    this.write(() => this.out.op(Op.end));
  }

  /** Places the site `entry`, opens a loop behind it, and polls. All operands are spilled, its parameters from `base` on. */
  private loop(index: number, entry: Label, label: Label, base: number): Scope {
    const { checker, frame } = this;
    const outer = this.block(0).scope;
    const scope = frame.scope(outer, [...(this.live.get(index) as number[]), ...this.operands(0, checker.height)]);
    for (const local of this.operands(base, checker.height)) scope.assigned.add(local);
    outer.sites.push({ label: entry, values: scope.head, inner: scope });
    this.place(outer, entry);
    this.reload(base);
    this.write(() => frame.open(Op.loop, label));
    this.spill(base);
    this.write(() => frame.poll(scope));
    this.reload(base);
    return scope;
  }

  /**
   * The meter charges a counted loop before it starts, which a poll inside would prevent. So a copy without polls runs
   * whenever the fuel suffices for all rounds.
   *
   * @returns Where the copy goes on, if there is one.
   */
  private unpolledCopy(head: number, entry: Label): Label | undefined {
    const { frame, out } = this;
    const loop = this.counted.get(head);
    const steps = loop === undefined ? Number.POSITIVE_INFINITY : this.roundSteps(head, loop.end);
    if (loop === undefined || !Number.isFinite(steps)) return undefined;
    if (this.around.compact && loop.end - head > COMPACT_COPY) return undefined;
    const done = labelOf();
    const { counter, bound, step, down } = loop;
    const ends = [() => out.get(counter), () => ("local" in bound ? out.get(bound.local) : out.i32(bound.value))];
    this.write(() => {
      frame.isLow(() => {
        for (const push of down ? ends : ends.toReversed()) push();
        out.op(Op.i32Sub);
        // A loop that tests at its end, and starts at its bound, runs through all numbers.
        if (loop.kind === "until" && loop.relation === "unequal") out.i32(1).op(Op.i32Sub);
        out.op(Op.i64ExtendI32U).i64(Math.ceil(steps / ("value" in step ? Math.abs(step.value) : 1)));
        out.op(Op.i64Mul, Op.i64Sub);
      });
      frame.branch(Op.brIf, entry);
      this.copyNow(head, loop.end + 1);
      frame.branch(Op.br, done);
    });
    return done;
  }

  /** The most that the meter charges at once for these instructions; callees that are not small pay for themselves. */
  private chargeOf(from: number, to: number): number {
    const isDear = (op: number): boolean =>
      isVector(op) || op === Op.call || op >= Op.memoryInit || op === Op.callIndirect;
    return this.code.op.subarray(from, to).reduce((sum, op) => sum + (isDear(op) ? STEPS.vector : STEPS.scalar), 0);
  }

  /** Most steps of one round; infinite if they depend on operands, or the round holds a site. */
  private roundSteps(head: number, end: number): number {
    const { op, a } = this.code;
    let steps = 0;
    for (let index = head + 1; index < end; index++) {
      const current = op[index] as number;
      const isDrop = current === Op.dataDrop || current === Op.elemDrop;
      if (this.isSite[index] || BULK.has(current) || isDrop) return Number.POSITIVE_INFINITY;
      if (current === Op.call) steps += STEPS.vector * (this.around.reach.instructions[a[index] as number] as number);
      steps += isVector(current) ? STEPS.vector : STEPS.scalar;
    }
    return steps;
  }

  private otherwise(index: number): void {
    const block = this.block(0);
    if (!block.isOpen) this.copy(index);
    else if (this.shape.live[index] === LIVE) this.write(() => this.frame.branch(Op.br, block.label));
    this.checker.step(index);
    if (!block.isOpen) return;
    this.place(block.scope, block.otherwise as Label);
    block.otherwise = undefined;
    this.reload(block.base);
  }

  private end(index: number): void {
    const { op, label, type, isOpen, base, scope, otherwise, done } = this.blocks.pop() as Block;
    const outer = this.block(0);
    this.checker.step(index);
    if (otherwise) {
      // An `if` without `else` gives its parameters back.
      if (type.results.length > 0 && this.shape.live[index] === LIVE) this.write(() => this.frame.branch(Op.br, label));
      this.place(scope, otherwise);
      this.reload(base);
    }
    if (isOpen && op !== Op.loop) this.place(scope, label);
    else this.write(() => this.frame.close());
    if (op === Op.loop) {
      for (const local of scope.assigned) outer.scope.assigned.add(local);
      // Behind a copy without polls, the entry also pays for what follows the loop.
      const end = done ? this.code.length : index;
      if (scope.sites.length === 0) scope.steps += this.chargeOf(this.shape.opener[index] as number, end);
    }
    if (done) this.place(outer.scope, done);
    if (!isOpen || base === outer.base) return;
    this.spill(base);
    this.reload(outer.base);
  }

  private call(index: number, { results }: FuncType): void {
    const { checker } = this;
    const { scope } = this.block(0);
    this.copy(index);
    checker.step(index);
    const below = checker.height - results.length;
    if (results.length === 1 && this.code.op[index + 1] === Op.drop) {
      // Nothing has to restore this result: a zero takes its place.
      this.write(() => this.out.op(Op.drop));
      this.site(index, below, []);
      this.write(() => encodeValue(this.out, zeroOf(results[0] as ValType)));
      return;
    }
    const shared = this.frame.resultLocal(scope, results);
    if (shared !== undefined) this.write(() => this.out.set(shared));
    this.site(index, below, shared === undefined ? results : []);
    if (shared !== undefined) this.write(() => this.out.get(shared));
  }

  /** The site behind a call, with `results` on top of `below` other operands. */
  private site(index: number, below: number, results: readonly ValType[]): void {
    const { base, scope } = this.block(0);
    const top = below + results.length;
    const carries = below === base;
    const site: Site = {
      label: labelOf(carries ? { params: [], results } : NO_VALUES),
      values: [...(this.live.get(index) as number[]), ...this.operands(0, below)],
      results,
      resultLocals: carries ? [] : this.operands(below, top),
    };
    const number = scope.sites.push(site);
    if (!carries) this.spill(base, top);
    this.write(() => this.frame.afterCall(scope, site, number));
    this.place(scope, site.label);
    if (!carries) this.reload(base, top);
  }

  /** More memory needs a larger reserve: polls with that reserve first, in a loop of one round. */
  private grow(index: number): void {
    const { out, around } = this;
    const { base } = this.block(0);
    this.write(() => out.call(around.runtime.beforeGrow));
    this.spill(base);
    this.loop(index, labelOf(), labelOf(), this.checker.height);
    this.write(() => this.frame.close());
    this.reload(base);
    this.write(() => out.call(around.runtime.grow));
    this.checker.step(index);
  }
}
