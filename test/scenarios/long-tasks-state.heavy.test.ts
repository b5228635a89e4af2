import { con } from "@conun/sdk";
import { expect } from "chai";
import { program } from "../../vm/test/lib/programs.ts";
import { longTaskUser, QUICK } from "../lib/long-tasks.ts";
import { describeScenarios } from "../lib/scenario.ts";

/** Computes for 7 x 10^9 steps or more, fills 300 MiB of memory, and never ends. With an input, it fills at once. */
const GROWING = program(`(func (export "_start") (local $turn i64)
  (if (i32.eqz (call $read (i32.const 64) (i32.const 1))) (then (loop $again
    (local.set $turn (i64.add (local.get $turn) (i64.const 1)))
    (br_if $again (i64.ne (local.get $turn) (i64.const 1000000000))))))
  (drop (memory.grow (i32.const 4800)))
  (memory.fill (i32.const 65536) (i32.const 7) (i32.const 314572800))
  (loop $ever (br $ever)))`);

describeScenarios("long tasks with too much state", con("1"), (stage) => {
  const { file, balance, conun, ended, jobIn, runOf } = longTaskUser(stage);

  const grow = (input: string) => {
    const task = [file("growing.wasm", GROWING), "--input", file("growing.in", input)];
    const options = ["--budget", "1", "--segment-steps", "5500000000", ...QUICK, "--check", "0", "--final"];
    return conun(["job", "run", ...task, ...options]);
  };

  it("state that is too large is refused in the plan, with the limit", async () => {
    const before = await balance();
    expect((await ended(grow("1"), 9)).log).to.match(/STATE_TOO_LARGE.*limit of 254 MiB/);
    expect(await balance()).to.equal(before);
  });

  it("state that outgrows the limit later ends the run, and is no failed task", async () => {
    const before = await balance();
    const command = await ended(grow(""), 9);
    expect(command.out).to.equal("");
    expect(command.log).to.match(/^job 0x.*STATE_TOO_LARGE.*limit of 254 MiB/ms);
    const { spent } = await (await runOf(await jobIn(command))).state();
    expect(await balance()).to.equal(before - spent);
  });
});
