// Cuts CPython out of the numpy engine. The linker lays out functions and data in the order of its inputs, so each part
// is a range. The ranges below hold for the one build that SCIENCE pins.
import { readCode } from "../../vm/src/wasm/code.ts";
import { decode } from "../../vm/src/wasm/decode.ts";
import { dataPieces, EXTERN_KIND, encodeElements, encodeExports } from "../../vm/src/wasm/encode.ts";
import { Op } from "../../vm/src/wasm/opcodes.ts";
import {
  bodyPieces,
  CODE_SECTION,
  DATA_SECTION,
  EXPORT_SECTION,
  FUNCTION_SECTION,
  IMPORT_SECTION,
  type NewSection,
  replaceSections,
  TAG_SECTION,
  writeList,
} from "../../vm/src/wasm/sections.ts";
import { type Body, type DataSegment, type ElementSegment, I32, type Module } from "../../vm/src/wasm/types.ts";
import { type Writer, written } from "../../vm/src/wasm/writer.ts";

/** The first index or address of a range, and the one behind its last. */
type Range = readonly [from: number, to: number];

/** Functions of CPython and its standard modules; of zlib; of bzip2, xz, SQLite, HACL*, Expat and the C library. */
const KEPT_FUNCTIONS: readonly Range[] = [
  [0, 8433],
  [84_540, 84_582],
  [85_809, Number.POSITIVE_INFINITY],
];
/** Constants, then variables, of the scientific packages. Both ranges leave a margin. */
const DROPPED_DATA: readonly Range[] = [
  [22_040_000, 25_700_000],
  [26_420_000, 27_500_000],
];
/** The constructors that run. The others belong to the scientific packages, or register them. */
const CONSTRUCTORS = ["init", "__wasilibc_initialize_environ_eagerly", "_mi_process_init"];

const CUSTOM_SECTION = 0;
const ELEMENT_SECTION = 9;
const WASI = "wasi_snapshot_preview1";

const within = (ranges: readonly Range[], value: number): boolean =>
  ranges.some(([from, to]) => value >= from && value < to);
export const isCPython = (func: number): boolean => within(KEPT_FUNCTIONS, func);
const constant = (value: number) => ({ kind: "const", type: I32, low: value, high: 0 }) as const;

/** A function of the reduced module: its calls are by the indices of the original. */
interface Kept {
  readonly calls: readonly number[];
  readonly write: (out: Writer, moved: (func: number) => number) => void;
}

/** A WASI command with the interpreter and the standard library's compiled modules, and nothing else. */
export function reduced(bytes: Uint8Array): Uint8Array {
  const module = decode(bytes);
  const slots = (module.elements[0] as ElementSegment).items.map((item) => (item.kind === "func" ? item.index : -1));
  const isKept = (func: number): boolean => isCPython(func) && !isPackageEntry(module, func);
  const start = indexOf(module, "_initialize");
  const kept = new Map<number, Kept>();
  const waiting = [start, ...slots.filter(isKept)];
  for (let func = waiting.pop(); func !== undefined; func = waiting.pop()) {
    if (kept.has(func) || module.imports[func]?.module === WASI) continue;
    if (!isKept(func)) throw new Error(`CPython calls ${module.names.get(func)}, which is outside the kept ranges.`);
    const body = func === start ? command(module) : func < module.importedFuncs ? TRAP : copied(module, func);
    kept.set(func, body);
    waiting.push(...body.calls);
  }
  const imports = module.imports.flatMap((one, func) => (one.module === WASI ? [{ ...one, func }] : []));
  const own = [...kept].sort(([left], [right]) => left - right);
  const places = new Map(
    [...imports.map(({ func }) => func), ...own.map(([func]) => func)].map((one, at) => [one, at]),
  );
  const moved = (func: number): number => places.get(func) as number;
  const exports = [
    { name: "memory", kind: "memory", index: 0 },
    { name: "_start", kind: "func", index: moved(start) },
  ] as const;
  const writeImports = (out: Writer): void => {
    out.u32(imports.length);
    for (const { name, func } of imports) {
      out.name(WASI);
      out.name(name);
      out.indexed(EXTERN_KIND.func, module.funcs[func] as number);
    }
  };
  const types = own.map(([func]) => module.funcs[func] as number);
  return replaceSections(
    bytes,
    new Map<number, NewSection>([
      [IMPORT_SECTION, writeImports],
      [FUNCTION_SECTION, (out) => writeList(out, types)],
      [EXPORT_SECTION, (out) => encodeExports(out, exports)],
      [ELEMENT_SECTION, (out) => encodeElements(out, keptElements(module, isKept), moved)],
      [CODE_SECTION, bodyPieces(own.map(([, { write }]) => written((out) => write(out, moved))))],
      [DATA_SECTION, dataPieces(module.data.flatMap(keptData))],
      [TAG_SECTION, null],
      [CUSTOM_SECTION, null],
    ]),
  );
}

/** The first function of a name. */
function indexOf({ names }: Module, wanted: string): number {
  for (const [func, name] of names) if (name === wanted) return func;
  throw new Error(`The engine has no function ${wanted}.`);
}

/** Whether it is one of the wrappers, among CPython's own functions, that initialise the packages' modules. */
const isPackageEntry = ({ names }: Module, func: number): boolean => /^ctx_\d+$/.test(names.get(func) ?? "");

const TRAP: Kept = { calls: [], write: (out) => out.op(0, Op.unreachable, Op.end) };

/** `_start`: runs the constructors and the command line, and exits with its code. */
function command(module: Module): Kept {
  const exit = module.imports.findIndex(({ name }) => name === "proc_exit");
  const calls = [...[...CONSTRUCTORS, "run"].map((name) => indexOf(module, name)), exit];
  return {
    calls,
    write: (out, moved) => {
      out.locals([]);
      for (const func of calls) out.call(moved(func));
      out.op(Op.end);
    },
  };
}

function copied(module: Module, func: number): Kept {
  const body = module.bodies[func - module.importedFuncs] as Body;
  const { length, op, a, at } = readCode(module, body);
  const sites = Array.from({ length }, (_, index) => index).filter((index) => op[index] === Op.call);
  return {
    calls: sites.map((index) => a[index] as number),
    write: (out, moved) => {
      out.locals(body.locals);
      let from = body.start;
      for (const index of sites) {
        out.copy(module.bytes, from, at[index] as number);
        out.call(moved(a[index] as number));
        from = at[index + 1] as number;
      }
      out.copy(module.bytes, from, body.end);
    },
  };
}

/** Each run of kept functions stays in its slots of the table, since code and data hold their numbers. */
function keptElements({ elements }: Module, isKept: (func: number) => boolean): ElementSegment[] {
  const [table] = elements as [ElementSegment];
  const first = table.offset?.kind === "const" ? table.offset.low : 0;
  const keeps = table.items.map((item) => item.kind === "func" && isKept(item.index));
  return keeps.flatMap((keep, from) => {
    if (!keep || keeps[from - 1]) return [];
    const to = keeps.indexOf(false, from);
    return [{ ...table, offset: constant(first + from), items: table.items.slice(from, to < 0 ? undefined : to) }];
  });
}

function keptData({ offset, bytes }: DataSegment): Pick<DataSegment, "offset" | "bytes">[] {
  const start = offset?.kind === "const" ? offset.low : 0;
  const [from, to] = DROPPED_DATA.find(([one]) => one > start && one < start + bytes.length) as Range;
  return [
    { offset, bytes: bytes.subarray(0, from - start) },
    { offset: constant(to), bytes: bytes.subarray(to - start) },
  ];
}
