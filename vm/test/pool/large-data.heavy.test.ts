import { inputRegion } from "@conun/vm";
import { MAX_CHECKPOINT_BYTES } from "@conun/vm/internal";
import { createPool } from "@conun/vm/pool";
import { expect } from "chai";
import { program } from "../lib/programs.ts";

describe("a pool with a worker's default memory", function () {
  this.timeout(300_000);

  it("runs a task with full memory, whose input and output are as large as a checkpoint can be", async () => {
    const copy = `(func (export "_start")
      (memory.fill (i32.const 0) (i32.const 1) (i32.const ${500 * 2 ** 20}))
      (call $write (i32.const 1) (i32.const 64) (call $read (i32.const 64) (i32.const ${MAX_CHECKPOINT_BYTES}))))`;
    await using pool = createPool({ size: 1, memoryMiB: 512 + 64 });
    const { programId } = await pool.load(program(copy, 8100));
    const stdin = new Uint8Array(MAX_CHECKPOINT_BYTES).fill(7);
    const limits = { steps: 2n ** 39n, pages: 8192, outputBytes: 2 ** 28 };
    const { kind, output } = await pool.run(programId, inputRegion({ stdin }), limits);
    expect(kind).to.equal("halted");
    expect(Buffer.compare(output, stdin)).to.equal(0);
  });
});
