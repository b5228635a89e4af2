import { concat } from "../formats/bytes.ts";
import { calleesOf } from "../instrument/analyse.ts";
import { typeOf } from "../wasm/check.ts";
import type { CheckContext } from "../wasm/checker.ts";
import { type Code, readCode } from "../wasm/code.ts";
import { DEEP_STACK, GO_BUILD_ID } from "../wasm/decode.ts";
import {
  dataPieces,
  EXTERN_KIND,
  encodeElements,
  encodeExports,
  encodeGlobals,
  encodeLimits,
  encodeNames,
  encodeTypes,
  MODULE_HEADER,
} from "../wasm/encode.ts";
import { Op } from "../wasm/opcodes.ts";
import { bodyPieces, CODE_SECTION, DATA_SECTION, sectionPieces } from "../wasm/sections.ts";
import {
  type Body,
  type DataSegment,
  type Export,
  type FuncType,
  I32,
  type Import,
  type Module,
} from "../wasm/types.ts";
import { Writer } from "../wasm/writer.ts";

/** What an addition's imports from the program are called. */
const BASE = "base";
/** Functions that stand in the place of the program's own instructions, if the addition has them. */
const INSTEAD: Readonly<Record<number, string>> = { [Op.memorySize]: "memory_size", [Op.memoryGrow]: "memory_grow" };

/** The index in the joined module of a function of the base. */
export type FunctionOf = (func: number) => number;

/** A function that is written here: what neither of two modules can say in its own language. */
export interface Builtin {
  readonly type: FuncType;
  /** Its instructions, without the last `end`. */
  readonly write: (out: Writer, func: FunctionOf) => void;
}

/** Copies from a data segment: `(to, from, length)`. */
export function memoryInit(segment: number): Builtin {
  return {
    type: { params: [I32, I32, I32], results: [] },
    write: (out) => {
      out
        .get(0)
        .get(1)
        .get(2)
        .op(0xfc)
        .u32(Op.memoryInit & 0xff);
      out.u32(segment);
      out.byte(0);
    },
  };
}

export interface JoinOptions {
  /** Modules whose functions the addition serves, as far as it has them; others stay imported. */
  readonly serves: readonly string[];
  /** By the name that either of them imports, `module.name`. */
  readonly builtins?: ReadonlyMap<string, Builtin>;
  /** Modules whose functions the program can do without: whoever calls one is ended. */
  readonly absent?: readonly string[];
  /** Segments of data behind those of the base. */
  readonly data?: readonly Pick<DataSegment, "offset" | "bytes">[];
  /** Functions of the addition that stay exported, beside `_start`. */
  readonly exports?: readonly string[];
  /** Greatest size of the memory in pages; that of the base without it. */
  readonly maximumPages?: number;
  /** Whether the program asks for a deep stack; if the base does, it does. */
  readonly deepStack?: boolean;
}

/** A function of the joined module: from one of both, or built in. */
interface Placed {
  readonly context: CheckContext;
  readonly func: number;
}

/**
 * Joins two modules into one program with one memory: functions of the addition take the place of imports of the base,
 * and the addition calls what the base exports, as module `base`. The program begins with the addition's `_start`.
 *
 * @param addition Has no memory, tables or data of its own.
 */
export function join(base: CheckContext, addition: CheckContext, options: JoinOptions): Uint8Array {
  return new Joiner(base, addition, options).join();
}

const importedFunctions = ({ imports }: Module): Import[] => imports.filter(({ desc }) => desc.kind === "func");

class Joiner {
  private readonly base: CheckContext;
  private readonly addition: CheckContext;
  private readonly options: JoinOptions;
  private readonly imports: Import[] = [];
  private readonly placed: Placed[] = [];
  private readonly builtins: Builtin[] = [];
  /** New index of each function of both modules; `undefined` for what is left out. */
  private readonly ofBase: (number | undefined)[] = [];
  private readonly ofAddition: (number | undefined)[] = [];

  constructor(base: CheckContext, addition: CheckContext, options: JoinOptions) {
    this.base = base;
    this.addition = addition;
    this.options = options;
  }

  join(): Uint8Array {
    this.place();
    const { module } = this.base;
    const { data = [] } = this.options;
    const index = (func: number): number => this.ofBase[func] as number;
    const types = [...module.types, ...this.addition.module.types, ...this.builtins.map(({ type }) => type)];
    const out = new Writer(65_536);
    out.raw(MODULE_HEADER);
    const section = (id: number, fill: (inner: Writer) => void): void => {
      out.byte(id);
      out.sized(fill);
    };
    section(1, (inner) => encodeTypes(inner, types));
    section(2, (inner) => this.writeImports(inner));
    section(3, (inner) => this.writeDeclarations(inner));
    if (module.tables.length > 0) {
      section(4, (inner) => {
        inner.u32(module.tables.length);
        for (const table of module.tables) encodeLimits(inner.op(table.element), table);
      });
    }
    const [memory = { min: 0, max: undefined }] = module.memories;
    section(5, (inner) => {
      inner.u32(1);
      encodeLimits(inner, { min: memory.min, max: this.options.maximumPages ?? memory.max });
    });
    const globals = [...module.globals, ...this.addition.module.globals];
    section(6, (inner) => encodeGlobals(inner, globals, index));
    section(7, (inner) => this.writeExports(inner));
    if (module.start !== undefined) section(8, (inner) => inner.u32(index(module.start as number)));
    if (module.elements.length > 0) section(9, (inner) => encodeElements(inner, module.elements, index));
    const segments = [...module.data, ...data];
    section(12, (inner) => inner.u32(segments.length));
    const pieces = [out.bytes(), ...sectionPieces(CODE_SECTION, bodyPieces(this.bodies()))];
    const stored = segments.length > 0 ? sectionPieces(DATA_SECTION, dataPieces(segments)) : [];
    out.length = 0;
    encodeNames(out, this.names());
    const mark = (name: string): void => {
      out.byte(0);
      out.sized((inner) => inner.name(name));
    };
    if (module.deepStack || this.options.deepStack) mark(DEEP_STACK);
    if (module.isGo) mark(GO_BUILD_ID);
    return concat([...pieces, ...stored, out.view()]);
  }

  /** Gives every function its place: imports that stay, the base's functions, those of the addition that are needed. */
  private place(): void {
    const { base, addition, options } = this;
    const added = addition.module;
    if (added.start !== undefined) throw new RangeError("the addition has a start function, which nobody would call");
    const exported = new Map(added.exports.map(({ name, index }) => [name, index]));
    const offered = new Map(base.module.exports.map(({ name, index }) => [name, index]));
    const needed = new Set<number>();
    const served = new Map<number, number>();
    const builtIn: [of: (number | undefined)[], func: number, builtin: Builtin][] = [];
    importedFunctions(base.module).forEach((item, func) => {
      const by = options.serves.includes(item.module) ? exported.get(item.name) : undefined;
      const builtin = options.builtins?.get(`${item.module}.${item.name}`) ?? this.absent(item, func);
      if (by !== undefined) served.set(func, by);
      else if (builtin) builtIn.push([this.ofBase, func, builtin]);
      else this.ofBase[func] = this.imports.push(item) - 1;
    });
    const roots = ["_start", ...(options.exports ?? []), ...Object.values(INSTEAD)];
    const queue = [...served.values(), ...roots.map((name) => exported.get(name))];
    for (let func = queue.pop(); queue.length > 0 || func !== undefined; func = queue.pop()) {
      if (func === undefined || needed.has(func)) continue;
      needed.add(func);
      if (func >= added.importedFuncs) queue.push(...calleesOf(addition, func));
    }
    const kept = new Map(this.imports.map(({ module, name }, index) => [`${module}.${name}`, index]));
    const wanted = importedFunctions(added).flatMap((item, func) => (needed.has(func) ? [{ item, func }] : []));
    const fromBase: [func: number, name: string][] = [];
    for (const { item, func } of wanted) {
      const key = `${item.module}.${item.name}`;
      const builtin = options.builtins?.get(key);
      if (builtin) builtIn.push([this.ofAddition, func, builtin]);
      else if (item.module === BASE) fromBase.push([func, item.name]);
      else this.ofAddition[func] = kept.get(key) ?? this.imports.push(this.shifted(item)) - 1;
    }
    const next = (context: CheckContext, func: number): number =>
      this.imports.length + this.placed.push({ context, func }) - 1;
    for (let func = base.module.importedFuncs; func < base.module.funcs.length; func++) {
      this.ofBase[func] = next(base, func);
    }
    for (const func of [...needed].sort((left, right) => left - right)) {
      if (func >= added.importedFuncs) this.ofAddition[func] = next(addition, func);
    }
    for (const [of, func, builtin] of builtIn) {
      of[func] = this.imports.length + this.placed.length + this.builtins.push(builtin) - 1;
    }
    for (const [func, by] of served) this.ofBase[func] = this.ofAddition[by] as number;
    for (const [func, name] of fromBase) {
      const found = offered.get(name);
      if (found === undefined) throw new RangeError(`the program exports no ${name}`);
      this.ofAddition[func] = this.ofBase[found] as number;
    }
  }

  /** What stands for an import of the base that nobody has. */
  private absent({ module }: Import, func: number): Builtin | undefined {
    if (!this.options.absent?.includes(module)) return undefined;
    return { type: typeOf(this.base.module, func), write: (out) => out.op(Op.unreachable) };
  }

  /** An import of the addition, whose types stand behind those of the base. */
  private shifted(item: Import): Import {
    if (item.desc.kind !== "func") return item;
    return { ...item, desc: { kind: "func", type: item.desc.type + this.base.module.types.length } };
  }

  private writeImports(out: Writer): void {
    out.u32(this.imports.length);
    for (const { module, name, desc } of this.imports) {
      out.name(module);
      out.name(name);
      out.byte(EXTERN_KIND.func);
      out.u32(desc.kind === "func" ? desc.type : 0);
    }
  }

  private writeDeclarations(out: Writer): void {
    const shift = this.base.module.types.length;
    out.u32(this.placed.length + this.builtins.length);
    for (const { context, func } of this.placed) {
      out.u32((context.module.funcs[func] as number) + (context === this.base ? 0 : shift));
    }
    const first = shift + this.addition.module.types.length;
    this.builtins.forEach((_, index) => {
      out.u32(first + index);
    });
  }

  private writeExports(out: Writer): void {
    const functions = ["_start", ...(this.options.exports ?? [])].flatMap((name): Export[] => {
      const index = this.exportOf(name);
      return index === undefined ? [] : [{ name, kind: "func", index }];
    });
    encodeExports(out, [{ name: "memory", kind: "memory", index: 0 }, ...functions]);
  }

  /** New index of what the addition exports, or else the base. */
  private exportOf(name: string): number | undefined {
    const find = ({ module }: CheckContext) => module.exports.find((item) => item.name === name)?.index;
    const added = find(this.addition);
    if (added !== undefined) return this.ofAddition[added];
    const own = find(this.base);
    return own === undefined ? undefined : this.ofBase[own];
  }

  private bodies(): Uint8Array[] {
    const instead = new Map(
      Object.entries(INSTEAD).flatMap(([op, name]) => {
        const func = this.exportOf(name);
        return func === undefined ? [] : [[Number(op), func] as const];
      }),
    );
    const { types, globals } = this.base.module;
    const placed = this.placed.map(({ context, func }) => {
      const { module } = context;
      const body = module.bodies[func - module.importedFuncs] as Body;
      const isBase = context === this.base;
      const moved: Moved = {
        func: isBase ? this.ofBase : this.ofAddition,
        types: isBase ? 0 : types.length,
        globals: isBase ? 0 : globals.length,
        instead: isBase ? instead : new Map(),
      };
      const out = new Writer(body.end - body.start + 64);
      writeBody(out, module, body, readCode(module, body), moved);
      return out.view();
    });
    const builtins = this.builtins.map(({ write }) => {
      const out = new Writer().locals([]);
      write(out, (func) => this.ofBase[func] as number);
      return out.op(Op.end).view();
    });
    return [...placed, ...builtins];
  }

  private names(): Map<number, string> {
    const names = new Map<number, string>();
    this.placed.forEach(({ context, func }, index) => {
      const name = context.module.names.get(func);
      if (name !== undefined) names.set(this.imports.length + index, name);
    });
    return names;
  }
}

/** Where what a body names has moved to. */
interface Moved {
  readonly func: readonly (number | undefined)[];
  readonly types: number;
  readonly globals: number;
  readonly instead: ReadonlyMap<number, number>;
}

/** A body as it was, but for indices that have moved. */
function writeBody(out: Writer, module: Module, { locals, start, end }: Body, code: Code, moved: Moved): void {
  out.locals(locals);
  let copied = start;
  for (let index = 0; index < code.length; index++) {
    const write = replacement(code, index, moved);
    if (!write) continue;
    out.raw(module.bytes.subarray(copied, code.at[index]));
    write(out);
    copied = index + 1 < code.length ? (code.at[index + 1] as number) : end;
  }
  out.raw(module.bytes.subarray(copied, end));
}

/** What an instruction becomes; `undefined` if it stays. */
function replacement(code: Code, index: number, moved: Moved): ((out: Writer) => void) | undefined {
  const op = code.op[index] as number;
  const a = code.a[index] as number;
  switch (op) {
    case Op.call:
    case Op.refFunc:
      return (out) => out.indexed(op, moved.func[a] as number);
    case Op.memorySize:
    case Op.memoryGrow: {
      const func = moved.instead.get(op);
      return func === undefined ? undefined : (out) => out.call(func);
    }
    case Op.globalGet:
    case Op.globalSet:
      return moved.globals === 0 ? undefined : (out) => out.indexed(op, a + moved.globals);
    case Op.block:
    case Op.loop:
    case Op.if:
      return moved.types === 0 || a < 0 ? undefined : (out) => out.op(op).s32(a + moved.types);
    case Op.callIndirect:
      return moved.types === 0 ? undefined : (out) => out.indexed(op, a + moved.types).u32(code.b[index] as number);
    default:
      return undefined;
  }
}
