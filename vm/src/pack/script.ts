import { type Hex, toBytes } from "../formats/bytes.ts";
import { checkModule } from "../wasm/check.ts";
import { decode } from "../wasm/decode.ts";
import { I32 } from "../wasm/types.ts";
import type { Packed } from "./image.ts";
import { javascriptWasm } from "./javascript-wasm.ts";
import { type Builtin, join, memoryInit } from "./join.ts";
import { packProgram } from "./pack.ts";
import { withPlaces } from "./places.ts";
import { preludeText } from "./prelude-text.ts";
import { smallPython } from "./python/small-engine.ts";
import { DIRECT_STARTER } from "./python-starter.ts";
import { RUBY_CLOCK } from "./ruby-clock.ts";
import { RUBY_ERRNO } from "./ruby-errno.ts";
import { rubyWasm } from "./ruby-wasm.ts";

/** Languages whose engines `scriptProgram` knows how to start. */
export type ScriptLanguage = "javascript" | "python" | "ruby";

export interface Script {
  readonly language: ScriptLanguage;
  /** The language's engine, as its package has it (`ENGINES` of `@conun/sdk/node` tells which). */
  readonly engine: Uint8Array;
  /** The script's name, which its errors show: `fit.py`. */
  readonly name: string;
  /** Its text, in UTF-8; all that it imports but its engine's own modules is in it or among the files. */
  readonly source: Uint8Array;
  /**
   * Where its lines come from, if it was put together from several files: `placesIn` gives it back. It costs tasks nothing,
   * and the program's id is the same without it.
   */
  readonly places?: Uint8Array | undefined;
  readonly packed?: Packed;
}

/**
 * Makes a program of a script: engine, script and files in one. The script sees its name as the first argument, those of
 * the task behind it.
 */
export function scriptProgram({ language, engine, name, source, places, packed = {} }: Script): Uint8Array {
  const { program, command, stackPages, library = [] } = STARTS[language](engine);
  const files = new Map([...library, ...(packed.files ?? [])]).set(name, source);
  const args = [...command, `/${name}`, ...(packed.args ?? [])];
  const made = packProgram(program, {
    files,
    args,
    env: { ...packed.env },
    deepStack: true,
    asAtHome: true,
    ...(stackPages && { stackPages }),
  });
  return places === undefined ? made : withPlaces(made, places);
}

interface Start {
  readonly program: Uint8Array;
  /** What stands before the script's path. */
  readonly command: readonly string[];
  readonly stackPages?: number;
  readonly library?: ReadonlyMap<string, Uint8Array>;
}

const STARTS: Readonly<Record<ScriptLanguage, (engine: Uint8Array) => Start>> = {
  javascript: (engine) => ({ program: javascriptEngine(engine), command: ["node"] }),
  python: (engine) => {
    const { program, command, ...rest } = smallPython(engine);
    return { ...rest, program: program(), command: [...command, "-c", DIRECT_STARTER] };
  },
  ruby: (engine) => ({
    program: rubyEngine(engine),
    command: [RUBY_TEXT, "ruby", "-EUTF-8", "--disable=syntax_suggest", "-e_=0", "--"],
  }),
};

/** Runs the script as Ruby itself would: with its error message, `at_exit` blocks, flushed files and exit code. */
const RUBY_TEXT = `${RUBY_CLOCK}
${RUBY_ERRNO}
->(handlers, status) do
  Kernel.module_eval do
    define_method(:at_exit) { |&handler| handlers.push(handler).last }
    module_function :at_exit
  end
  run = ->(part) do
    part.call
  rescue Exception => e
    status = SystemExit === e ? e.status : 1
    $stderr.write((e.full_message(highlight: false) rescue "#{e.message} (#{e.class})\n")) unless SystemExit === e
    run.(handlers.pop) until handlers.empty? # here, so that they find the error in $!
  end
  run.(-> { load($0 = ARGV.shift) })
  run.(handlers.pop) until handlers.empty?
  run.(-> { ObjectSpace.each_object(IO) { |io| begin io.flush; rescue IOError, Errno::EBADF; end } })
  exit! status
end.([], 0)`;

/** A command from Ruby's library. Its functions for JavaScript are left out. */
function rubyEngine(engine: Uint8Array): Uint8Array {
  const same: Builtin = { type: { params: [I32], results: [I32] }, write: (out) => out.get(0) };
  return join(checkModule(decode(engine)), checkModule(decode(toBytes(rubyWasm as Hex))), {
    serves: [],
    builtins: new Map([
      ["canonical_abi.resource_new_rb-abi-value", same],
      ["canonical_abi.resource_get_rb-abi-value", same],
    ]),
    absent: ["rb-js-abi-host", "canonical_abi"],
  });
}

/** A command that runs scripts, from QuickJS, which is a library. */
export function javascriptEngine(engine: Uint8Array, exports: readonly string[] = []): Uint8Array {
  const base = checkModule(decode(engine));
  const addition = checkModule(decode(toBytes(javascriptWasm as Hex)));
  const data = new TextEncoder().encode(preludeText);
  const builtins = new Map<string, Builtin>([
    ["prelude.read", memoryInit(base.module.data.length)],
    ["prelude.size", { type: { params: [], results: [I32] }, write: (out) => out.i32(data.length) }],
  ]);
  return join(base, addition, { serves: ["env"], builtins, data: [{ offset: undefined, bytes: data }], exports });
}
