import { Op } from "../wasm/opcodes.ts";
import { type FuncType, I32, I64, type ValType, VOID } from "../wasm/types.ts";
import type { Writer } from "../wasm/writer.ts";
import type { Reach } from "./reach.ts";
import { RESUMING, type Runtime } from "./runtime.ts";
import { type Bank, type Slot, Slots } from "./slots.ts";

/** What the functions of a program share. */
export interface Surroundings {
  readonly runtime: Runtime;
  readonly reach: Reach;
  /** Where a frame waits on its way to or from the checkpoint, and where a resumed call leaves its results. */
  readonly frames: Bank;
  readonly results: Bank;
  readonly typeIndex: (type: FuncType) => number;
  /** The global that records a `data.drop` or `elem.drop` of a segment. */
  readonly dropped: (op: number, segment: number) => number;
  /** Whether small code matters more than fast code. */
  readonly compact: boolean;
  readonly withPlaces: boolean;
}

/** A block that is written; `depth` is known once it is open. The function's own label keeps depth 0. */
export interface Label {
  readonly type: FuncType;
  depth: number;
}

export const NO_VALUES: FuncType = { params: [], results: [] };
export const labelOf = (type: FuncType = NO_VALUES): Label => ({ type, depth: 0 });

/** A place where a function can be left and entered again: behind a call, or before a loop. */
export interface Site {
  readonly label: Label;
  /** The locals that are live there. */
  readonly values: readonly number[];
  /** Of a loop. */
  readonly inner?: Scope;
  /** Of a call: what it gives, and the locals that take it unless the label does. */
  readonly results?: readonly ValType[];
  readonly resultLocals?: readonly number[];
}

/** A function or a loop, without the loops inside it. */
export interface Scope {
  readonly outer: Scope | undefined;
  /** Its number among the sites of the outer scope, from 1. */
  readonly number: number;
  /** Loops around it, itself included. */
  readonly level: number;
  /** The locals that are live at its start, and those that it or a loop inside assigns. */
  readonly head: readonly number[];
  readonly assigned: Set<number>;
  readonly sites: Site[];
  /** The blocks that it opens, in the order in which they end. */
  readonly labels: Label[];
  /** Locals that are saved once for all its sites, and restored before it is entered; those of outer scopes included. */
  readonly kept: Set<number>;
  /** Where they are saved. */
  readonly exit: Label;
  /** Of a loop: at least what the meter charges between its entry and its poll. */
  steps: number;
}

/**
 * Writes the blocks of one function, and the code that saves and restores its frame. A scope begins with a poll:
 *
 *     if (fuel < threshold)
 *       if (threshold != RESUMING)  save what is live; position = 0; leave
 *       threshold = reserve
 *       br_table position:  0: go on here;  n: restore what is live at site n, and branch there
 *
 * A frame has one position for each level of loops. To leave is to branch to the scope's exit behind the function's code,
 * which saves the kept locals and the position in the outer scope, and so on. The last exit hands the frame to the runtime.
 *
 * A `nop` marks code that only runs to suspend or resume, and the meter charges it apart.
 */
export class FrameWriter {
  private readonly out: Writer;
  private readonly locals: ValType[];
  private readonly at: number;
  private readonly around: Surroundings;
  private readonly slots: Slots;
  private readonly localSlots = new Map<number, Slot>();
  private readonly positions: Slot[] = [];
  /** Outer scopes before inner ones. */
  private readonly scopes: Scope[] = [];
  private depth = 0;
  /** In compact code: the local that takes the position to the exit, and the one that takes most results of calls. */
  private readonly positionLocal: number | undefined;
  private sharedResult: number | undefined;

  /** @param at Where the function is in its module. */
  constructor(out: Writer, locals: ValType[], at: number, around: Surroundings) {
    this.out = out;
    this.locals = locals;
    this.at = at;
    this.around = around;
    this.slots = new Slots(around.frames, at);
    this.positionLocal = around.compact ? locals.push(I32) - 1 : undefined;
  }

  /** The local for the result of a call, if it is restored once for the whole function instead of for each site. */
  resultLocal(scope: Scope, results: readonly ValType[]): number | undefined {
    if (!this.around.compact || scope.outer !== undefined || results.length !== 1 || results[0] !== I32)
      return undefined;
    this.sharedResult ??= this.locals.push(I32) - 1;
    return this.sharedResult;
  }

  /** A new scope, which is to be the next site of `outer`. */
  scope(outer: Scope | undefined, head: readonly number[]): Scope {
    const [number, level] = outer ? [outer.sites.length + 1, outer.level + 1] : [0, 0];
    const empty = { assigned: new Set<number>(), sites: [], labels: [], kept: new Set<number>(), exit: labelOf() };
    const scope = { outer, number, level, head, steps: ENTRY_STEPS, ...empty };
    this.scopes.push(scope);
    return scope;
  }

  open(op: number, label: Label): void {
    const { params, results } = label.type;
    this.out.op(op);
    if (params.length === 0 && results.length < 2) this.out.byte(results[0] ?? VOID);
    else this.out.s32(this.around.typeIndex(label.type));
    this.opened(label);
  }

  opened(label: Label): void {
    label.depth = ++this.depth;
  }

  close(): void {
    this.out.op(Op.end);
    this.depth--;
  }

  branch(op: number, { depth }: Label): void {
    this.out.indexed(op, this.depth - depth);
  }

  table(labels: readonly Label[]): void {
    this.out.indexed(Op.brTable, labels.length - 1);
    for (const { depth } of labels) this.out.u32(this.depth - depth);
  }

  /** Leaves whether the fuel, less what `subtract` takes from it, is below the threshold. */
  isLow(subtract?: () => void): void {
    const { fuel, threshold } = this.around.runtime;
    this.out.indexed(Op.globalGet, fuel);
    subtract?.();
    this.out.indexed(Op.globalGet, threshold).op(Op.i64LtS);
  }

  /** Starts the function, once all its scopes and sites are known. */
  begin(top: Scope): void {
    for (const scope of this.scopes) this.chooseKept(scope);
    for (const scope of this.scopes) if (hasExit(scope)) this.open(Op.block, scope.exit);
    this.poll(top);
  }

  /**
   * A loop keeps what it only reads: restoring that inside would make it a variable of the loop for engines, and for the
   * meter's analysis of NaNs. Integers that many sites share are kept to save code.
   */
  private chooseKept(scope: Scope): void {
    const { outer, head, assigned, sites, kept } = scope;
    for (const local of outer?.kept ?? []) kept.add(local);
    for (const local of outer ? head : []) if (!assigned.has(local)) kept.add(local);
    const counts = new Map<number, number>();
    for (const values of [head, ...sites.map((site) => site.values)]) {
      for (const local of values) counts.set(local, (counts.get(local) ?? 0) + 1);
    }
    // To keep a local is to keep it alive everywhere in the scope, which costs the loops that assign it a register.
    const busy = this.around.compact ? new Set(busyLoops(scope).flatMap((loop) => [...loop.assigned])) : undefined;
    for (const [local, count] of counts) {
      if (count < 2 || (this.locals[local] !== I32 && this.locals[local] !== I64)) continue;
      if (2 * count >= sites.length || busy?.has(local) === false) kept.add(local);
    }
  }

  /** Opens the blocks of a scope, and polls. */
  poll(scope: Scope): void {
    const { out } = this;
    const { threshold, reserve } = this.around.runtime;
    for (const label of scope.labels.toReversed()) this.open(Op.block, label);
    const onward = labelOf();
    this.isLow();
    this.openCold(onward);
    if (!hasExit(scope)) {
      this.save(scope.head, scope.kept);
      this.leave(scope);
      this.close();
      return;
    }
    pushResuming(out.indexed(Op.globalGet, threshold)).op(I64_NE);
    this.open(Op.if, labelOf());
    this.save(scope.head, scope.kept);
    if (scope.sites.length > 0) this.setPosition(scope, 0);
    this.branch(Op.br, scope.exit);
    this.close();
    out.indexed(Op.globalGet, reserve).indexed(Op.globalSet, threshold);
    if (scope.outer === undefined) this.restore(needed(scope));
    if (scope.outer === undefined && this.sharedResult !== undefined) {
      new Slots(this.around.results, this.at).take(I32).load(out);
      out.set(this.sharedResult);
    }
    if (scope.sites.length > 0) this.dispatch(scope, onward);
    this.close();
  }

  private dispatch(scope: Scope, onward: Label): void {
    const { out } = this;
    const { kept } = scope;
    const isDirect = ({ values, inner, results = [] }: Site): boolean =>
      inner === undefined && results.length === 0 && values.every((local) => kept.has(local));
    const pads = new Map(scope.sites.filter((site) => !isDirect(site)).map((site) => [site, labelOf()]));
    for (const pad of [...pads.values()].reverse()) this.open(Op.block, pad);
    this.position(scope).load(out);
    this.table([onward, ...scope.sites.map((site) => pads.get(site) ?? site.label)]);
    for (const { label, values, inner, results = [], resultLocals = [] } of pads.keys()) {
      this.close();
      this.restore(inner ? needed(inner) : values, kept);
      if (inner) this.enter(inner);
      const slots = new Slots(this.around.results, this.at);
      for (const type of results) slots.take(type).load(out);
      for (const local of resultLocals.toReversed()) out.set(local);
      this.branch(Op.br, label);
    }
  }

  /** Prepares a loop's poll for a resumed frame. */
  private enter(loop: Scope): void {
    const { out } = this;
    const { fuel, threshold } = this.around.runtime;
    if (hasExit(loop)) {
      pushResuming(out).indexed(Op.globalSet, threshold);
      return;
    }
    // Its poll only ever leaves, which keeps the loop simple for engines. The first round must pass, or nothing would progress.
    const lower = () => out.indexed(Op.globalGet, fuel).i64(loop.steps).op(Op.i64Sub);
    // Unsigned: polls stand in for the meter's tests, so the threshold must never be negative.
    lower().indexed(Op.globalGet, threshold).op(I64_LT_U);
    this.open(Op.if, labelOf());
    lower().indexed(Op.globalSet, threshold);
    this.close();
  }

  /** Leaves the function if the call before has suspended. */
  afterCall(scope: Scope, site: Site, number: number): void {
    const { out, around } = this;
    if (around.compact && site.values.every((local) => scope.kept.has(local))) {
      this.setPosition(scope, number);
      hasSuspended(out, around.runtime);
      this.branch(Op.brIf, scope.exit);
      return;
    }
    hasSuspended(out, around.runtime);
    this.openCold(labelOf());
    this.save(site.values, scope.kept);
    this.setPosition(scope, number);
    this.branch(Op.br, scope.exit);
    this.close();
  }

  /** Writes the exits. What follows the last one returns values that no caller looks at. */
  end(func: number): void {
    for (const scope of this.scopes.toReversed()) {
      if (!hasExit(scope)) continue;
      this.close();
      this.out.op(Op.nop);
      const { positionLocal } = this;
      if (positionLocal !== undefined && scope.sites.length > 0) {
        this.position(scope).store(this.out, () => this.out.get(positionLocal));
      }
      this.leave(scope);
    }
    const { narrow, wide } = this.slots;
    this.out.i64(func * 2 ** 32 + wide * 2 ** 16 + narrow).call(this.around.runtime.saveFrame);
  }

  private leave({ outer, number, kept }: Scope): void {
    this.save(kept, outer?.kept);
    if (outer === undefined) return;
    this.setPosition(outer, number);
    this.branch(Op.br, outer.exit);
  }

  private openCold(label: Label): void {
    this.open(Op.if, label);
    this.out.op(Op.nop);
  }

  private position({ level }: Scope): Slot {
    this.positions[level] ??= this.slots.take(I32);
    return this.positions[level];
  }

  private setPosition(scope: Scope, number: number): void {
    if (this.positionLocal === undefined) this.position(scope).store(this.out, () => this.out.i32(number));
    else this.out.i32(number).set(this.positionLocal);
  }

  private slot(local: number): Slot {
    const slot = this.localSlots.get(local) ?? this.slots.take(this.locals[local] as ValType);
    this.localSlots.set(local, slot);
    return slot;
  }

  private save(locals: Iterable<number>, except?: ReadonlySet<number>): void {
    for (const local of locals) if (!except?.has(local)) this.slot(local).store(this.out, () => this.out.get(local));
  }

  private restore(locals: Iterable<number>, except?: ReadonlySet<number>): void {
    for (const local of locals) {
      if (except?.has(local)) continue;
      this.slot(local).load(this.out);
      this.out.set(local);
    }
  }
}

/** Covers the charges of a loop's entry and of its poll. */
const ENTRY_STEPS = 64;
const I64_NE = 0x52;
const I64_LT_U = 0x54;

/** A loop without sites is left in one place only, which needs no exit of its own. */
const hasExit = ({ outer, sites }: Scope): boolean => outer === undefined || sites.length > 0;

/** A loop with more sites is taken for an interpreter's. */
const INTERPRETER_SITES = 500;

/** The loops of a scope in which programs are likely to spend their time: those without calls, and interpreters. */
function busyLoops(scope: Scope): Scope[] {
  const { outer, sites } = scope;
  if (outer !== undefined && (sites.length === 0 || sites.length > INTERPRETER_SITES)) return [scope];
  return sites.flatMap(({ inner }) => (inner ? busyLoops(inner) : []));
}

/** What is restored before a scope is entered. */
const needed = ({ head, kept }: Scope): Set<number> => new Set([...head, ...kept]);

/** Leaves whether the call before has suspended, or has spent the fuel. */
export function hasSuspended(out: Writer, { fuel }: Runtime): Writer {
  return out.indexed(Op.globalGet, fuel).i64(0).op(Op.i64LtS);
}

function pushResuming(out: Writer): Writer {
  out.op(Op.i64Const).s64(-1, Number(RESUMING >> 32n));
  return out;
}
