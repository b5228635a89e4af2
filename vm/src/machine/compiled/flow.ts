/** How control flows through a graph from node 0 on. */
export interface Flow {
  /** Nodes that can be reached, each before those that follow it, but for the ways back to the head of a loop. */
  readonly order: readonly number[];
  /** Place of each node in `order`; -1 for those that cannot be reached. */
  readonly place: Int32Array;
  /** For each node the last one that all ways to it pass before. */
  readonly dominator: Int32Array;
  /** Nodes by their dominator, in descending order of their places. */
  readonly children: readonly (readonly number[])[];
  readonly before: readonly (readonly number[])[];
}

type Graph = readonly (readonly number[])[];

function orderOf(next: Graph): number[] {
  const order: number[] = [];
  const seen = new Uint8Array(next.length);
  const path: [node: number, taken: number][] = [[0, 0]];
  seen[0] = 1;
  for (let top = path.at(-1); top !== undefined; top = path.at(-1)) {
    const [node, taken] = top;
    const to = (next[node] as readonly number[])[taken];
    if (to === undefined) {
      order.push(node);
      path.pop();
      continue;
    }
    top[1]++;
    if (seen[to] === 1) continue;
    seen[to] = 1;
    path.push([to, 0]);
  }
  return order.reverse();
}

/**
 * Orders a graph and finds dominators, by the method of Cooper, Harvey and Kennedy.
 *
 * @returns `undefined` if there is a loop with more than one head.
 */
export function flowOf(next: Graph): Flow | undefined {
  const order = orderOf(next);
  const place = new Int32Array(next.length).fill(-1);
  order.forEach((node, index) => {
    place[node] = index;
  });
  const before: number[][] = next.map(() => []);
  for (const node of order) for (const to of next[node] as readonly number[]) before[to]?.push(node);
  const dominator = new Int32Array(next.length).fill(-1);
  const at = (node: number): number => place[node] as number;
  const meet = (left: number, right: number): number => {
    let [a, b] = [left, right];
    while (a !== b) {
      while (at(a) > at(b)) a = dominator[a] as number;
      while (at(b) > at(a)) b = dominator[b] as number;
    }
    return a;
  };
  dominator[0] = 0;
  for (let changed = true; changed;) {
    changed = false;
    for (const node of order) {
      if (node === 0) continue;
      let found = -1;
      for (const from of before[node] as number[]) {
        if (dominator[from] !== -1) found = found === -1 ? from : meet(from, found);
      }
      if (dominator[node] === found) continue;
      dominator[node] = found;
      changed = true;
    }
  }
  const dominates = (head: number, node: number): boolean => {
    let from = node;
    while (at(from) > at(head)) from = dominator[from] as number;
    return from === head;
  };
  const children: number[][] = next.map(() => []);
  for (const node of order.toReversed()) {
    if (node !== 0) children[dominator[node] as number]?.push(node);
    if ((before[node] as number[]).some((from) => at(from) >= at(node) && !dominates(node, from))) return undefined;
  }
  return { order, place, dominator, children, before };
}

/** Nodes from which control goes back to this one: it is the head of a loop. */
export function returnsTo({ before, place }: Flow, head: number): number[] {
  return (before[head] as readonly number[]).filter((from) => (place[from] as number) >= (place[head] as number));
}

/** For the head of each loop the head of the loop around it, or -1. */
export function loopsOf(flow: Flow): ReadonlyMap<number, number> {
  const around = new Int32Array(flow.place.length).fill(-1);
  const outermost = (node: number): number => {
    let at = node;
    while (around[at] !== -1) at = around[at] as number;
    return at;
  };
  const heads: number[] = [];
  for (const head of flow.order.toReversed()) {
    const todo = returnsTo(flow, head);
    if (todo.length === 0) continue;
    heads.push(head);
    for (let node = todo.pop(); node !== undefined; node = todo.pop()) {
      const top = outermost(node);
      if (top === head) continue;
      around[top] = head;
      todo.push(...(flow.before[top] as readonly number[]));
    }
  }
  return new Map(heads.map((head) => [head, around[head] as number]));
}
