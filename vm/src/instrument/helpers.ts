import { Status, TrapReason } from "../trap.ts";
import { Op } from "../wasm/opcodes.ts";
import { type FuncType, I32, I64, type LocalRun, type Module, VOID } from "../wasm/types.ts";
import { Writer } from "../wasm/writer.ts";
import type { FunctionPlan } from "./analyse.ts";
import type { Layout } from "./layout.ts";
import { DEEP_STACK_SLOTS, RUNTIME_SLOTS, STACK_SLOTS } from "./limits.ts";
import { PAGE, RUN } from "./weights.ts";

/** A function that the instrumenter adds: name, type and body (locals included). */
export interface Helper {
  readonly name: string;
  readonly type: FuncType;
  readonly body: Uint8Array;
}

const code = (): Writer => new Writer(128);

/** A body of these instructions, with locals of their own. */
function bodyOf(instructions: Writer, ...locals: readonly LocalRun[]): Uint8Array {
  const body = new Writer(instructions.length + 16).locals(locals);
  body.raw(instructions.op(Op.end).view());
  return body.bytes();
}

const signature = (params: number[], results: number[] = []): FuncType => ({ params, results });

/** The helpers in the order of `Layout.helpers`' indices. */
export function buildHelpers(layout: Layout, memory: boolean): Helper[] {
  const { globals } = layout;
  const stop = (out: Writer, status: number): Writer =>
    out.i32(status).indexed(Op.globalSet, globals.status).op(Op.unreachable);
  /** Ends the task with a reason, or with the first parameter in its place. */
  const ending = (fuel: number, status: number, reason?: number): Uint8Array => {
    // Fuel may be below zero where a charge was not tested: then the limit was reached first.
    const out = stopIfSpent(code().get(fuel), layout).get(fuel).indexed(Op.globalSet, globals.stepsLeft);
    if (reason === undefined) out.get(0);
    else out.i32(reason);
    return bodyOf(stop(out.indexed(Op.globalSet, globals.code), status));
  };
  const spent = code().i64(0).indexed(Op.globalSet, globals.stepsLeft);
  spent.i32(TrapReason.outOfSteps).indexed(Op.globalSet, globals.code);
  const helpers: Helper[] = [
    { name: "out_of_steps", type: signature([]), body: bodyOf(stop(spent, Status.trapped)) },
    { name: "stop", type: signature([I64, I64]), body: ending(0, Status.trapped, TrapReason.stackOverflow) },
    { name: "unreachable", type: signature([I64]), body: ending(0, Status.trapped, TrapReason.unreachable) },
    { name: "exit", type: signature([I32, I64]), body: ending(1, Status.halted) },
    { name: "trap", type: signature([I32, I64]), body: ending(1, Status.trapped) },
  ];
  if (!memory) return helpers;
  const grow = code()
    // Beyond the limit growing fails and costs nothing more.
    .get(0)
    .op(Op.i64ExtendI32U, Op.memorySize, 0, Op.i64ExtendI32U, Op.i64Add)
    .indexed(Op.globalGet, globals.pageLimit)
    .op(Op.i64ExtendI32U, Op.i64GtU, Op.if, VOID)
    .i32(-1)
    .get(1)
    .op(Op.return, Op.end)
    .get(1)
    .get(0)
    .op(Op.i64ExtendI32U)
    .i64(PAGE)
    .op(Op.i64Mul, Op.i64Sub)
    .tee(1);
  stopIfSpent(grow, layout).get(0).op(Op.memoryGrow, 0).tee(0).i32(-1).op(Op.i32Eq, Op.if, VOID);
  stop(grow, Status.hostFailure).op(Op.end).get(0).get(1);
  helpers.push({ name: "grow", type: signature([I32, I64], [I32, I64]), body: bodyOf(grow) });
  return helpers;
}

/** Ends the task, out of steps, if the i64 on top is negative. */
const stopIfSpent = (out: Writer, { helpers }: Layout): Writer =>
  out.i64(0).op(Op.i64LtS, Op.if, VOID).call(helpers.outOfSteps).op(Op.end);

/** What is left of the call-depth budget for the first function that checks it. */
function firstDepth({ program }: Layout, { deepStack }: Module, { recursive, reserve }: FunctionPlan): number {
  const left = (deepStack ? DEEP_STACK_SLOTS : STACK_SLOTS) - (recursive ? 0 : reserve);
  if (program.user.fuel === undefined || deepStack) return left;
  // The runtime of a resumable program may call any function first, so its reserve says little about the calls that follow.
  return left + RUNTIME_SLOTS < 0 ? left : STACK_SLOTS + RUNTIME_SLOTS;
}

/**
 * `conun_run(stepsLow, stepsHigh, pages)`: sets the limits, charges the initial pages, runs the module's start function
 * and `_start`.
 */
export function buildRun(layout: Layout, module: Module, entries: readonly number[]): Helper {
  const { globals, helpers } = layout;
  const memory = module.memories[0];
  const fuel = 3;
  const out = code().get(0).op(Op.i64ExtendI32U).get(1).op(Op.i64ExtendI32U).i64(32).op(Op.i64Shl, Op.i64Or);
  out.i64(RUN).op(Op.i64Sub).set(fuel);
  if (memory) {
    // The smaller of the job's limit and the program's own.
    const own = Math.min(memory.max ?? 65_536, 65_536);
    out.get(2).i32(own).get(2).i32(own).op(Op.i32LtU, Op.select).indexed(Op.globalSet, globals.pageLimit);
    out.op(Op.memorySize, 0).indexed(Op.globalGet, globals.pageLimit).op(Op.i32GtU, Op.if, VOID);
    out.i32(TrapReason.memoryLimit).get(fuel).call(helpers.trap).op(Op.end);
    out.get(fuel).op(Op.memorySize, 0, Op.i64ExtendI32U).i64(PAGE).op(Op.i64Mul, Op.i64Sub).tee(fuel);
    stopIfSpent(out, layout);
  }
  for (const entry of entries) {
    const plan = layout.plan.funcs[entry] as FunctionPlan;
    if (!layout.metered) {
      out.call(layout.funcIndex(entry));
      continue;
    }
    const depth = firstDepth(layout, module, plan);
    if (depth < 0) out.i32(TrapReason.stackOverflow).get(fuel).call(helpers.trap);
    out.get(fuel);
    if (plan.depth) out.i64(depth);
    out.call(layout.funcIndex(entry)).set(fuel);
  }
  stopIfSpent(out.get(fuel), layout);
  out.get(fuel).indexed(Op.globalSet, globals.stepsLeft).i32(Status.halted).indexed(Op.globalSet, globals.status);
  return { name: "run", type: signature([I32, I32, I32]), body: bodyOf(out, { count: 1, type: I64 }) };
}
