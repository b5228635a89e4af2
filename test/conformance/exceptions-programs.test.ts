import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { WASI } from "node:wasi";
import { inputRegion, Runner } from "@conun/vm";
import { validate } from "@conun/vm/internal";
import { expect } from "chai";
import { bothForms, compareMachine } from "../../vm/test/lib/on-machine.ts";
import { assemble } from "./text.ts";

const LIMITS = { steps: 10n ** 9n, pages: 1024, outputBytes: 2 ** 20 };
const PROGRAMS = [
  {
    what: "C++ throws through three libraries",
    file: "throws.wasm",
    printed: "left compare\nleft overflow\ncannot write: cannot compare 3\nno number\njumped 7\n",
    uncaught: /^trapped,.*nobody catches this/,
  },
  {
    what: "Rust unwinds",
    file: "unwinds.wasm",
    printed:
      "[[2], [3, 1]]\nleft sort, panicking: false\nleft sort, panicking: true\nleft outer, panicking: true\n" +
      "index out of bounds: the len is 1 but the index is 1\n",
    uncaught: /^halted,101,.*the index is 2/s,
  },
];

const regionOf = (...args: string[]) => inputRegion({ stdin: new Uint8Array(0), args: ["program", ...args] });

/** What a program prints with the engine's own exceptions. */
function notLowered(bytes: Uint8Array<ArrayBuffer>): string {
  using stage = new DisposableStack();
  const folder = stage.adopt(mkdtempSync(join(tmpdir(), "conun-throws-")), (path) => rmSync(path, { recursive: true }));
  const open = (name: string) => stage.adopt(openSync(join(folder, name), "w"), closeSync);
  const wasi = new WASI({ version: "preview1", args: ["program"], stdout: open("out"), stderr: open("log") });
  const env = { __cpp_exception: new WebAssembly.Tag({ parameters: ["i32"] }) as never };
  const imports = { ...wasi.getImportObject(), env };
  expect(wasi.start(new WebAssembly.Instance(new WebAssembly.Module(bytes), imports))).to.equal(0);
  return readFileSync(join(folder, "out"), "utf8");
}

describe("exceptions as compilers write them", function () {
  this.timeout(120_000);

  for (const { what, file, printed, uncaught } of PROGRAMS) {
    it(`${what}, on engine and machine as without lowering`, () => {
      const bytes = readFileSync(new URL(`../../vm/test/fixtures/exceptions/${file}`, import.meta.url));
      expect(notLowered(bytes)).to.equal(printed);
      const forms = bothForms(bytes);
      expect(Buffer.from(compareMachine(forms, regionOf(), LIMITS).result.output).toString()).to.equal(printed);
      const { kind, code, log } = new Runner().run(forms.compiled, regionOf("x"), LIMITS);
      expect([kind, code, Buffer.from(log)].join()).to.match(uncaught);
    });
  }

  it("tags that are left to a runtime come before the program's own, and none may be imported twice", async () => {
    const imported = (name: string) => `(import "env" "${name}" (tag (param i32)))`;
    const throwing = (second: string, tag: number) =>
      assemble(`(module ${imported("__c_longjmp")}
        (import "wasi_snapshot_preview1" "proc_exit" (func $exit (param i32))) ${imported(second)}
        (tag (param i64)) (memory (export "memory") 1)
        (func (export "_start")
          (call $exit (block (result i32) (try_table (catch 1 0) (throw ${tag} (i32.const 7))) (i32.const 0)))))`);
    const end = async (tag: number) =>
      compareMachine(bothForms(await throwing("__cpp_exception", tag)), regionOf(), LIMITS).result;
    expect(await end(1)).to.include({ kind: "halted", code: 7 });
    expect(await end(0)).to.include({ kind: "trapped" });
    expect(validate(await throwing("__c_longjmp", 0)).problems[0]?.code).to.equal("feature-exceptions");
  });
});
