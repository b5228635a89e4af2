// The solc package's compiler, made faster. Emscripten routes every C++ call that may throw through a JavaScript function
// `invoke_SIGNATURE`, which catches the exception. Here WebAssembly does that, so that calls do not leave it.
import { createRequire } from "node:module";

type Callable = (...args: number[]) => unknown;

interface Soljson {
  readonly asm: Record<string, unknown>;
  readonly stackSave: Callable;
  readonly stackRestore: Callable;
  readonly _setThrew: Callable;
}

/** By Emscripten's letters. Signatures with 64-bit integers are rare, and stay in JavaScript. */
const TYPES: Readonly<Record<string, string>> = { v: "", i: "i32", f: "f32", d: "f64" };
const INVOKE = /^invoke_[vifd]+$/;

const wabt = await createRequire(new URL("../../vm/package.json", import.meta.url))("wabt")();
/** A copy of the compiler's function table, which does not exist before its imports do. */
const functions = new WebAssembly.Table({ element: "anyfunc", initial: 0 });
const stackSave = new WebAssembly.Table({ element: "anyfunc", initial: 1 });

/** A C++ exception is thrown as its address. */
function caught(error: unknown, stack: number): void {
  soljson.stackRestore(stack);
  if (typeof error !== "number") throw error;
  soljson._setThrew(1, 0);
}

/** The same function in WebAssembly. It leaves callbacks, which are added to the table later, to the original. */
function inWebAssembly(original: Callable): Callable {
  const [result, ...params] = [...original.name.replace("invoke_", "")].map((letter) => TYPES[letter]);
  const type = `(param ${params.join(" ")}) (result ${result})`;
  const args = params.map((_, index) => `(local.get ${index + 1})`).join(" ");
  const text = `(module
    (import "js" "original" (func $original (param i32) ${type}))
    (import "js" "caught" (func $caught (param externref i32)))
    (import "js" "functions" (table $functions 0 funcref))
    (import "js" "stackSave" (table $stackSave 1 funcref))
    (import "js" "exception" (tag $exception (param externref)))
    (func (export "invoke") (param $index i32) ${type} (local $stack i32)
      (if (i32.ge_u (local.get $index) (table.size $functions))
        (then (return (call $original (local.get $index) ${args}))))
      (local.set $stack (call_indirect $stackSave (result i32) (i32.const 0)))
      (try (result ${result})
        (do (call_indirect $functions ${type} ${args} (local.get $index)))
        (catch $exception (call $caught (local.get $stack)) ${result && `(${result}.const 0)`}))))`;
  const module = new WebAssembly.Module(wabt.parseWat("invoke.wat", text, { exceptions: true }).toBinary({}).buffer);
  // TypeScript's type of imports lacks tags.
  const js = { original, caught, functions, stackSave, exception: WebAssembly.JSTag as never };
  return new Instance(module, { js }).exports.invoke as Callable;
}

// soljson.js takes no options, so its imports are replaced as it instantiates its module.
const { Instance } = WebAssembly;
WebAssembly.Instance = new Proxy(Instance, {
  construct(_target, [module, imports]: [WebAssembly.Module, Record<string, Record<string, Callable>>]) {
    for (const group of Object.values(imports)) {
      for (const [key, value] of Object.entries(group)) if (INVOKE.test(value.name)) group[key] = inWebAssembly(value);
    }
    return new Instance(module, imports);
  },
});
const soljson = createRequire(import.meta.url)("solc/soljson.js") as Soljson;
WebAssembly.Instance = Instance;

stackSave.set(0, soljson.stackSave);
const table = Object.values(soljson.asm).find((value) => value instanceof WebAssembly.Table) as WebAssembly.Table;
functions.grow(table.length);
for (let index = 0; index < table.length; index++) functions.set(index, table.get(index));

export default soljson;
