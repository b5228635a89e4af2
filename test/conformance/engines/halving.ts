import { halved } from "../../../vm/src/vectors/halves.ts";
import { hasVectors, lowerVectors } from "../../../vm/src/vectors/lower.ts";
import { checkModule } from "../../../vm/src/wasm/check.ts";
import type { CheckContext } from "../../../vm/src/wasm/checker.ts";
import { WasmError } from "../../../vm/src/wasm/error.ts";
import { type FuncType, type Module, V128 } from "../../../vm/src/wasm/types.ts";
import type { Engine, Instance } from "../engine.ts";
import { Skip } from "../outcome.ts";
import type { Pattern, Value } from "../values.ts";
import { checkedModule } from "./pin-module.ts";

/** An instance whose functions take vectors as two words, for scripts that give them in one piece. */
class HalvedInstance<I extends Instance> implements Instance {
  readonly inner: I;
  private readonly types: ReadonlyMap<string, FuncType>;

  constructor(inner: I, types: ReadonlyMap<string, FuncType>) {
    this.inner = inner;
    this.types = types;
  }

  call(name: string, args: readonly Value[], expected: readonly Pattern[] | undefined): Value[] {
    const type = this.types.get(name);
    if (type === undefined || ![...type.params, ...type.results].includes(V128)) {
      return this.inner.call(name, args, expected);
    }
    const patterns = halved(type.results).map((one): Pattern => ({ type: one, bits: 0n }));
    const results = this.inner.call(name, args.flatMap(halves), patterns);
    return type.results.map((one) => {
      const low = results.shift() as Value;
      if (one !== V128) return low;
      const high = results.shift() as Value;
      const bits = (value: Value): bigint => ("bits" in value ? value.bits : 0n);
      return { type: V128, bits: bits(low) | (bits(high) << 64n) };
    });
  }

  get(name: string, expected: Pattern): Value {
    return this.inner.get(name, expected);
  }
}

function halves(value: Value): Value[] {
  if (!("bits" in value) || value.type !== V128) return [value];
  const [type] = halved([V128]) as [number];
  return [
    { type, bits: BigInt.asUintN(64, value.bits) },
    { type, bits: value.bits >> 64n },
  ];
}

interface HalvedModule<M> {
  readonly inner: M;
  readonly types: ReadonlyMap<string, FuncType>;
}

function typesOf({ exports, types, funcs }: Module): Map<string, FuncType> {
  const functions = exports.filter(({ kind }) => kind === "func");
  return new Map(functions.map(({ name, index }) => [name, types[funcs[index] as number] as FuncType]));
}

/** An engine that runs modules with vectors as programs are proved: without them. */
export function halving<M, I extends Instance>(engine: Engine<M, I>): Engine<HalvedModule<M>, HalvedInstance<I>> {
  return {
    name: engine.name,
    compile(bytes) {
      const inner = engine.compile(bytes);
      let context: CheckContext;
      try {
        const module = checkedModule(bytes);
        if (module.imports.some(({ desc }) => desc.kind === "global" && desc.global.type === V128)) {
          throw new Skip("cross-module imports of mutable state");
        }
        context = checkModule(module);
        if (!hasVectors(context)) return { inner, types: new Map() };
      } catch (error) {
        if (error instanceof WasmError) return { inner, types: new Map() };
        throw error;
      }
      return { inner: engine.compile(lowerVectors(context).bytes), types: typesOf(context.module) };
    },
    instantiate({ inner, types }, registry) {
      const instance = engine.instantiate(inner, (name) => {
        const found = registry(name);
        return found?.inner;
      });
      return new HalvedInstance(instance, types);
    },
  };
}
