import { isSame, type Outcome } from "../runtime/execute.ts";

/** What a machine says a task's outcome is. */
export interface Opinion {
  readonly outcome: Outcome;
  /** Whether it is the hub's own, which tests itself. */
  readonly isHub: boolean;
  /** Whether answers of that machine were found right before. */
  readonly isProven: boolean;
}

/** So many that agree are believed, whoever they are. */
const CROWD = 3;

/** Those who agree with the hub, whose word alone decides about a phone's answer; undefined until it has answered. */
export function hubVerdictOf<T extends Opinion>(opinions: readonly T[]): readonly T[] | undefined {
  const hub = opinions.find(({ isHub }) => isHub);
  return hub && opinions.filter(({ outcome }) => isSame(outcome, hub.outcome));
}

/**
 * Those who are right about a task; undefined while another machine has to be asked.
 *
 * Two seats may have one fault. So two of which nothing is known do not vouch for each other, and two alone put nobody out.
 */
export function verdictOf<T extends Opinion>(opinions: readonly T[]): readonly T[] | undefined {
  const camps = opinions.map((one) => opinions.filter(({ outcome }) => isSame(outcome, one.outcome)));
  const most = camps.find(({ length }) => length >= 2 && 2 * length > opinions.length);
  if (most === undefined) return undefined;
  const isUnopposed = most.length === opinions.length;
  return most.length >= CROWD || most.some(({ isHub, isProven }) => isHub || (isProven && isUnopposed))
    ? most
    : undefined;
}
