import { isCall, type Move, type Order, type Sequence } from "../moves/move.ts";
import { effectOf, isFind, type Judge } from "./judge.ts";

/** Milliseconds after which a find is left as long as it is: one that is judged over many draws would take hours. */
const PATIENCE_MS = 120_000;

/** Cuts a find down until nothing can be left out of it. It keeps its effect, or it might become a lesser one that is known. */
export async function shrink(judge: Judge, find: Sequence, effect: string): Promise<Sequence> {
  const end = Date.now() + PATIENCE_MS;
  let best = find;
  for (let cut = true; cut;) {
    cut = false;
    for (let i = 0; Date.now() < end;) {
      const smaller = [...simpler(best)][i];
      if (smaller === undefined) break;
      const score = await judge.play(smaller);
      if (isFind(score) && effectOf(score) === effect) [best, cut] = [smaller, true];
      else i++;
    }
  }
  return best;
}

function* simpler(sequence: Sequence): Generator<Sequence> {
  const { moves, coalition } = sequence;
  for (let i = moves.length - 1; i >= 0; i--) yield { ...sequence, moves: moves.toSpliced(i, 1) };
  for (const key of ["stranger", "asleep", "version"] as const) if (key in sequence) yield without(sequence, key);
  for (const [i, member] of coalition.entries()) {
    const isUsed = moves.some((move) => isCall(move) && move.by === member);
    if (!isUsed && coalition.length > 1) yield { ...sequence, coalition: coalition.toSpliced(i, 1) };
  }
  for (const [i, move] of moves.entries()) {
    for (const plain of isCall(move) ? plainer(move) : []) yield { ...sequence, moves: moves.with(i, plain as Move) };
  }
}

function* plainer<O extends Order>(order: O): Generator<O> {
  for (const key of ["times", "each", "back", "about"]) if (key in order) yield without(order, key);
  const paths = Object.keys(order.args ?? {});
  for (const path of paths)
    yield paths.length === 1 ? without(order, "args") : { ...order, args: without(order.args, path) };
  for (const inner of order.order === undefined ? [] : plainer(order.order)) yield { ...order, order: inner };
}

const without = <T>(value: T, key: string): T =>
  Object.fromEntries(Object.entries(value as object).filter(([name]) => name !== key)) as T;
