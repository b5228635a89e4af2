import { toHex } from "../formats/bytes.ts";
import { keccak } from "../hash/keccak.ts";
import { ProgramRefused } from "../pin.ts";
import { inspect } from "../validate.ts";
import { checkModule } from "../wasm/check.ts";
import type { CheckContext } from "../wasm/checker.ts";
import { decode } from "../wasm/decode.ts";
import { Op } from "../wasm/opcodes.ts";
import { I32 } from "../wasm/types.ts";
import type { Writer } from "../wasm/writer.ts";
import type { Packed } from "./image.ts";
import { javascriptWasm } from "./javascript-wasm.ts";
import { moveStack } from "./pack.ts";
import { patched } from "./patch.ts";
import { withPlaces } from "./places.ts";
import { preludeText } from "./prelude-text.ts";
import { PYTHON_315_PATCHES } from "./python/cpython-patches.ts";
import { NUMPY_PATCHES } from "./python/numpy-patches.ts";
import { precompile } from "./python/precompile.ts";
import { type SmallPython, smallPython } from "./python/small-engine.ts";
import { PYTHON_STARTER, SCIENCE_STARTER } from "./python-starter.ts";
import { javascriptEngine, type Script } from "./script.ts";
import { PreparationFailed, prepare, preparing, type RunPreparation, resumed } from "./snapshot.ts";
import { callFor, exportOf } from "./snapshot-program.ts";
import { snapshotWasm } from "./snapshot-wasm.ts";

/** Engines whose scripts begin from a snapshot; `science` is Python with numpy and others. */
export type SnapshotEngine = "javascript" | "python" | "science";

export interface SnapshotScript extends Pick<Script, "name" | "source" | "places"> {
  readonly engine: SnapshotEngine;
  /** Stands for the engine's module and library; except for `python`, the module is asked for only if none is kept. */
  readonly version: string;
  readonly module: () => Promise<Uint8Array>;
  /** The engine's own files. */
  readonly library?: ReadonlyMap<string, Uint8Array> | undefined;
  /** What it imports before it begins. Python: `module`, or `module:name`. JavaScript: paths among the files. */
  readonly imports: readonly string[];
  /** Python: modules among the files that are compiled before it begins. A change of one needs a new snapshot. */
  readonly precompiled?: readonly string[] | undefined;
  readonly files: ReadonlyMap<string, Uint8Array>;
}

/** Where snapshots are made. */
export interface Preparer {
  readonly run: RunPreparation;
  /** Gives what `make` gave for this key before, or calls it. */
  readonly keep: (key: string, make: () => Promise<Uint8Array>) => Promise<Uint8Array>;
}

interface Kind {
  readonly command: (engine: Uint8Array) => Uint8Array;
  /** Arguments of the preparation, before the imports, of which Python's last is its code; and of a task, before the script. */
  readonly preparation: readonly string[];
  readonly task: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly library?: ReadonlyMap<string, Uint8Array>;
}

/** Raised when engines are patched or joined, or their state is written in another way, which the texts below do not show. */
const FORM = 7;
const SCRIPTS = { deepStack: true, asAtHome: true } as const;
/** Offsets in CPython's objects: an object's type, and a type's `tp_repr`. */
const [OB_TYPE, TP_REPR] = [4, 44];

/** Calls `repr` of the object in local 0, which never returns. Neither engine exports more than a way to run a command. */
function callRepr({ module }: CheckContext, out: Writer): void {
  const unary = module.types.findIndex(({ params, results }) => `${params}>${results}` === `${I32}>${I32}`);
  out.get(0).get(0).op(Op.i32Load, 2, OB_TYPE, Op.i32Load, 2, TP_REPR).indexed(Op.callIndirect, unary).u32(0);
}

const KINDS: Readonly<Record<"javascript" | "science", Kind>> = {
  javascript: {
    preparation: ["node", "--prepare"],
    task: ["node"],
    command: (engine) => {
      const base = checkModule(decode(javascriptEngine(engine, ["run"])));
      const { module } = base;
      const [prepare, start] = [callFor(module, exportOf(module, "_start")), callFor(module, exportOf(module, "run"))];
      return preparing(base, { ...SCRIPTS, globals: module.globals.length, prepare, start });
    },
  },
  science: {
    preparation: ["python", "-c", SCIENCE_STARTER],
    task: [],
    env: { HOME: "/tmp", USER: "task", TMPDIR: "/tmp", PYTHONTZPATH: "", MPLBACKEND: "agg" },
    command: (engine) => {
      const bytes = patched(engine, [...PYTHON_315_PATCHES, ...NUMPY_PATCHES]);
      const { report, program } = inspect(bytes, { isLibrary: true, absent: ["host"] });
      if (program === undefined) throw new ProgramRefused(report);
      // The names of its functions would be 14 MB of each job.
      const base = { ...program.context, module: { ...program.context.module, names: new Map() } };
      const { module } = base;
      return preparing(base, {
        ...SCRIPTS,
        interprets: true,
        absent: ["host"],
        globals: decode(engine).globals.length,
        prepare: (out, func) => {
          out.call(func(exportOf(module, "_initialize"))).call(func(exportOf(module, "run")));
          out.op(Op.drop).i32(1);
        },
        start: (out) => callRepr(base, out),
      });
    },
  },
};

/** The small Python engine brings its own library, and says how it is started. */
function pythonKind({ program, command, library, stackPages }: SmallPython): Kind {
  return {
    preparation: [...command, "-c", PYTHON_STARTER],
    task: [],
    library,
    command: () => {
      const base = checkModule(decode(program()));
      const { module } = base;
      return preparing(base, {
        ...SCRIPTS,
        interprets: true,
        globals: module.globals.length,
        prepare: (out, func) => {
          moveStack(out, stackPages);
          out.call(func(exportOf(module, "_start"))).i32(1);
        },
        start: (out) => callRepr(base, out),
      });
    },
  };
}

const utf8 = new TextEncoder();
const keyOf = (...parts: readonly unknown[]): string => toHex(keccak(utf8.encode(JSON.stringify(parts)))).slice(2);

/**
 * Makes a program of a script, as `scriptProgram` does, that begins with its engine started and its imports done. Imports that
 * print, fail or depend on the task are left to the script.
 */
export async function snapshotScript(script: SnapshotScript, { run, keep }: Preparer): Promise<Uint8Array> {
  const { engine, name, source, places, precompiled = [] } = script;
  const kind = engine === "python" ? pythonKind(smallPython(await script.module())) : KINDS[engine];
  const { command, task, env = {} } = kind;
  const prelude = precompiled.length > 0 ? precompile(precompiled) : "";
  const preparation = kind.preparation.with(-1, prelude + kind.preparation.at(-1));
  const library = new Map([...(kind.library ?? []), ...(script.library ?? [])]);
  const joined = keyOf(
    FORM,
    engine,
    script.version,
    snapshotWasm,
    engine === "python" ? kind.library?.size : engine === "javascript" && [javascriptWasm, preludeText],
  );
  const program = await keep(joined, async () => command(await script.module()));
  const stateAfter = (imports: readonly string[]): Promise<Uint8Array> => {
    const read = [...script.files].filter(([path]) => imports.includes(`/${path}`) || precompiled.includes(path));
    const packed: Packed = { files: new Map([...library, ...read]), args: [...preparation, ...imports], env };
    const key = keyOf(
      joined,
      packed.args,
      env,
      read.map(([, bytes]) => toHex(keccak(bytes))),
    );
    return keep(key, async () => {
      const prepared = await prepare(program, packed, run).catch((error: unknown) => {
        if (imports.length === 0 || !(error instanceof PreparationFailed)) throw error;
      });
      return prepared === undefined || (imports.length > 0 && prepared.printed.length > 0)
        ? stateAfter([])
        : prepared.state;
    });
  };
  const state = await stateAfter([...new Set(script.imports)].sort());
  const files = new Map([...library, ...script.files]).set(name, source);
  const made = resumed(program, state, { files, args: [...task, `/${name}`], env, lasting: [...library.values()] });
  return places === undefined ? made : withPlaces(made, places);
}
