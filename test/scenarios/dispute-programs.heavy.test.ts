import { readFile } from "node:fs/promises";
import { buildProgram } from "@conun/sdk/node";
import { at } from "../../scripts/lib/workspace.ts";
import { bomb, divides, endless, program, stops } from "../../vm/test/lib/programs.ts";
import { describeProgramDisputes, MIB, ROOMY } from "../lib/dispute/program-cases.ts";

/** Writes 160 times 64 KiB: 10 MiB. */
const writer = program(`(func (export "_start") (local $left i32)
  (local.set $left (i32.const 160))
  (loop $more
    (i32.store (i32.const 64) (local.get $left))
    (call $write (i32.const 1) (i32.const 0) (i32.const 65536))
    (local.set $left (i32.sub (local.get $left) (i32.const 1)))
    (br_if $more (local.get $left))))`);

const file = (path: string) => async () => new Uint8Array(await readFile(at(path)));

describeProgramDisputes("compiled programs of all kinds", [
  { what: "a program that traps", program: () => stops, trap: "unreachable" },
  { what: "a program that divides by zero", program: () => divides, trap: "fault" },
  {
    what: "a program that runs out of steps",
    program: () => endless,
    trap: "outOfSteps",
    limits: { steps: 3_000_000n, memoryBytes: 2 ** 17, outputBytes: 64 },
  },
  {
    what: "a program that grows to its limit",
    program: () => bomb,
    limits: { steps: 100_000_000n, memoryBytes: 16 * MIB, outputBytes: 64 },
  },
  {
    what: "a program that writes 10 MB",
    program: () => writer,
    bytes: 10 * MIB,
    limits: { steps: 1_000_000_000n, memoryBytes: 2 ** 17, outputBytes: 10 * MIB },
  },
  {
    what: "a sort in C",
    program: file("vm/test/fixtures/c-programs/sort.wasm"),
    input: "pear\napple\nfig\n",
    limits: ROOMY,
  },
  {
    what: "an interpreter of JSON in C",
    program: file("vm/test/fixtures/c-programs/json.wasm"),
    input: '{"a":[1,2,{"b":null}]}',
    limits: ROOMY,
  },
  {
    what: "an aligner with vectors and a genome beside it",
    program: async () =>
      (await buildProgram(at("examples/align/align.wasm"), { files: at("examples/align/genome") })).bytes,
    input: `>piece\n${"GTTTATGTAGCTTATTCTATCCAAAGCAATGC".repeat(4)}\n`,
    limits: { ...ROOMY, steps: 4_000_000_000n, memoryBytes: 128 * MIB },
  },
  { what: "primes in AssemblyScript", program: file("examples/primes/primes.wasm"), input: "1000\n", limits: ROOMY },
]);
