import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "chai";
import { Followers } from "../../cli/src/commands/job/serve/followers.ts";
import { POOL } from "../guarantees/lib/network.ts";
import { PRIMES } from "../lib/default-market.ts";
import type { SimulatedProcess } from "../lib/simulation/process.ts";
import { inputOf, outputOf } from "../lib/simulation/waiting-program.ts";
import { until } from "../lib/until.ts";
import { MarketLab } from "./market-lab.ts";
import { nothingHasCrashed } from "./rules.ts";

/** With these, no task is measured on the requester's machine. */
const PLANNED = [
  ...["--private", `--pool=${POOL}`, "--budget=5", "--bond=0.01", "--yes", "--allow-failures"],
  ...["--batch-size=1", "--steps=200000000000", "--max-output=1", "--execute-timeout=7200"],
];

describe("conun job serve", function () {
  this.timeout(300_000);
  const lab = new MarketLab();
  let requests = 0;

  function serve() {
    const user = lab.world.users.get("ann");
    const program = user.conun("job", "serve") as SimulatedProcess;
    const input = program.openInput();
    const request = (seconds: number, ...flags: string[]) => {
      const id = requests++;
      const out = user.path(`out${id}`);
      const tasks = user.write(`${id}.jsonl`, JSON.stringify({ stdin: inputOf(`task-${id}`, 1000 * seconds) }));
      const words = [PRIMES, ...PLANNED, `--jsonl=${tasks}`, `--out=${out}`, ...flags];
      if (!flags.includes("--check=1")) words.push("--check=0");
      input.write(`${JSON.stringify({ id, arguments: words })}\n`);
      const lines = () => (program.out.match(/.+/g) ?? []).map((line) => JSON.parse(line));
      const find = (event: string) => lines().find((line) => line.id === id && line.event === event);
      return {
        find,
        reaches: (event: string) => until(event, () => find(event), { context: () => program.out + program.log }),
        output: () => readFileSync(`${out}/0.out`, "utf8"),
        expected: outputOf(`task-${id}`),
      };
    };
    return { user, program, input, request };
  }

  const untilRunning = (tasks: number) => until(`${tasks} running tasks`, () => lab.running("bob") === tasks);

  before(async () => {
    await lab.open();
    await lab.staff("bob");
  });
  afterEach(() => lab.reset());
  after(async () => {
    await lab.close();
    nothingHasCrashed(lab);
    lab.world.market.remove();
  });

  it("delivers results, and cancels the rest when its input closes", async () => {
    const { program, input, request } = serve();
    const [quick, checked, mistyped] = [request(10), request(10, "--check=1"), request(1, "--typo")];
    expect((await mistyped.reaches("failed")).message).to.contain("--typo");
    await Promise.all([untilRunning(2), quick.reaches("posted"), checked.reaches("posted")]);
    const endless = request(90);
    await endless.reaches("posted");
    await Promise.all([quick.reaches("delivered"), checked.reaches("delivered")]);
    expect(quick.output()).to.equal(quick.expected);
    await untilRunning(1);
    input.end();
    expect(await program.ended, program.log).to.equal(0);
    await untilRunning(0);
    expect(endless.find("delivered")).to.equal(undefined);
  });

  it("survives an outage, and ends when its idle stream is cancelled", async () => {
    const { user, program, request } = serve();
    const job = request(3);
    const { jobId } = await job.reaches("posted");
    await lab.withoutStorage(5);
    await job.reaches("delivered");
    expect(job.output()).to.equal(job.expected);
    expect(await user.conun("job", "cancel", jobId, "--yes").ended).to.equal(0);
    expect(await program.ended).not.to.equal(0);
    expect(program.log).to.contain("was cancelled");
  });

  it("follows running jobs in turns, but a finished one at once and an arriving one to its end", async () => {
    const followers = new Followers({ running: 1, finished: 1, turnMs: 100, pollMs: 1 });
    const turns: string[] = [];
    const following = ["long", "arriving", "finished"].map((name) => {
      const follow = async (signal: AbortSignal) => {
        turns.push(name);
        await sleep(name === "finished" ? 0 : 250, undefined, { signal });
      };
      const job = { follow, isArriving: name === "arriving", isFinished: async () => name === "finished" };
      return followers.follow(job, new AbortController().signal);
    });
    await Promise.all(following);
    expect(turns).to.deep.equal(["long", "finished", "arriving", "long"]);
  });
});
