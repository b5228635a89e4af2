import { currentProcess, type SimulatedProcess } from "./process.ts";

/** @param original Calls the real method with the same arguments. */
type Replacement = (this: never, owner: SimulatedProcess, original: () => unknown, ...given: never[]) => unknown;

/** Replaces a method of Node for the calls that simulated processes make. */
export function replaceMethod<Target>(target: Target, name: keyof Target, replacement: Replacement): void {
  const real = target[name] as (...given: unknown[]) => unknown;
  function replaced(this: never, ...given: never[]): unknown {
    const owner = currentProcess();
    const original = () => real.apply(this, given);
    return owner === undefined ? original() : replacement.call(this, owner, original, ...given);
  }
  target[name] = Object.assign(replaced, real) as Target[keyof Target];
}
