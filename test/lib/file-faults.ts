import promises from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";

type Functions = typeof promises;

/** Until it is disposed, a function of `node:fs/promises` behaves as on a file system that Linux does not have. */
export function changedFileFunction<Name extends keyof Functions>(
  name: Name,
  change: (real: Functions[Name]) => unknown,
): Disposable {
  const real = promises[name];
  const use = (value: unknown): void => {
    Object.assign(promises, { [name]: value });
    syncBuiltinESMExports();
  };
  use(change(real));
  return { [Symbol.dispose]: () => use(real) };
}

export const systemError = (code: string, syscall: string): Error => Object.assign(new Error(code), { code, syscall });
