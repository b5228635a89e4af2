// Many seats in one process, each with its own connection, rules and queue, as `conun-worker join` has them; only their tasks
// take time without computing. Says, for each empty line of its input, when the last seat had its first task, and how many tasks all
// of them have done so far; any other line lists the seats that are faulty.
// Arguments: join code, first number, seats, seconds of a task, and the display of the first seat, if it has one.
import { tmpdir } from "node:os";
import { createInterface } from "node:readline";
import { readJoinCode } from "../../worker-node/src/fleet/join-code.ts";
import { Seat } from "../../worker-node/src/fleet/seat.ts";
import { LinuxMachine } from "../../worker-node/src/idle/linux/machine.ts";
import { X11Source } from "../../worker-node/src/idle/linux/x11.ts";
import { createLog } from "../../worker-node/src/log.ts";
import { type Busy, lightPool } from "./light-pool.ts";

const [code = "", first = "0", count = "1", seconds = "1", display = ""] = process.argv.slice(2);
const stop = new AbortController();
const all: Busy[] = [];
let faulty: readonly number[] = [];
for (let n = Number(first); n < Number(first) + Number(count); n++) {
  const busy: Busy = { firstAt: undefined, tasks: 0 };
  all.push(busy);
  const group = display !== "" && n === Number(first) ? "desk" : "default";
  const seat = new Seat({
    ...{ code: readJoinCode(code), id: n.toString(16).padStart(16, "0"), name: `seat-${n}`, group },
    ...{ stateDir: tmpdir(), log: createLog("silent") },
    machine: () => new LinuxMachine(new X11Source(display)),
    openPool: () => lightPool(Number(seconds), busy, () => faulty.includes(n)),
  });
  void seat.run(stop.signal);
}
for await (const line of createInterface({ input: process.stdin })) {
  if (line !== "") {
    faulty = JSON.parse(line);
    continue;
  }
  const at = all.map(({ firstAt }) => firstAt ?? Number.MAX_SAFE_INTEGER);
  const tasks = all.reduce((sum, one) => sum + one.tasks, 0);
  process.stdout.write(`${JSON.stringify({ lastFirstAt: Math.max(...at), tasks })}\n`);
}
process.exit();
