import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { describeWithEngines } from "../../network-node/test/lib/network.ts";
import { type Computer, type Lab, startLab } from "../lib/lab.ts";
import { joinDesktops, moveTraining, storedCopies } from "../lib/moving-training.ts";
import { testImage } from "../lib/podman.ts";
import type { Program } from "../lib/process.ts";
import { until } from "../lib/until.ts";

const EPOCHS = 3000;
/** It never flushes its output. */
const TRAINING = `import json, os, sys, time

epoch, weight = json.load(open("/checkpoint/state")) if os.path.exists("/checkpoint/state") else (0, int(input()))
if epoch == 0:
    print("secret training")
print("starting at", epoch, file=sys.stderr)
while epoch < ${EPOCHS}:
    if not os.path.exists("/tmp/last"):
        time.sleep(1.5)
    epoch, weight = epoch + 1, weight * 48271 % 2147483647
    print(epoch, weight)
    with open("metrics.csv", "a") as metrics:
        print(epoch, weight, file=metrics)
    with open("/checkpoint/new", "w") as state:
        json.dump([epoch, weight], state)
    os.replace("/checkpoint/new", "/checkpoint/state")
`;

describeWithEngines("a training in a trusted lab", function () {
  this.timeout(900_000);
  let lab: Lab;
  let laptop: Computer;
  let workers: Map<string, Program>;
  const read = (...path) => readFileSync(join(laptop.folder, ...path), "utf8");

  before(async () => {
    lab = await startLab("conun network start lab --closed --trusted");
    [laptop, workers] = await Promise.all([lab.user("student"), joinDesktops(lab)]);
    writeFileSync(join(laptop.folder, "seeds"), "7\n");
  });
  after(() => lab?.[Symbol.asyncDispose]());

  it("continues in a retry after its time limit, but not in another job", async () => {
    const image = await testImage(lab.computer("image").folder);
    const script = "cat /checkpoint/step && exit; echo before; echo saved > /checkpoint/step; sleep 600";
    const map = async (name) => {
      // With one seed, the copies of both jobs have the same name.
      const line = `conun job map --image ${image} --lines seeds --seed 1 --seconds 3 --name ${name} --yes --output json`;
      const program = laptop.start([...line.split(" "), "--", "sh", "-c", script]);
      expect(await program.ended, program.log).not.to.equal(0);
      return JSON.parse(program.out).jobId;
    };
    const jobId = await map("first");
    await map("second");
    await laptop.run(`conun job retry ${jobId} --failed --yes --out retried`);
    expect(read("retried", "0.out")).to.equal("before\nsaved\n");
    await laptop.run(`conun job checkpoints ${jobId} --out left`);
    expect(read("left", "0.out", "step")).to.equal("saved\n");
    await until("the copies are freed", () => storedCopies(lab).length === 0);
  });

  it("goes through an owner's return, a shutdown and a crash, and ends as if undisturbed", async () => {
    writeFileSync(join(laptop.folder, "train.py"), TRAINING);
    const stored = until("a copy is stored", () => storedCopies(lab)[0], { seconds: 600 }).then((record) =>
      readFileSync(record.replace(/\.json$/, ""), "latin1"),
    );
    const command = "conun job map train.py --lines seeds --native --private --seconds 172800";
    const { jobId, machines } = await moveTraining(lab, workers, laptop, command);
    expect(await stored).not.to.match(/secret|metrics/);

    await laptop.run(`conun job get ${jobId} --out run`);
    const lines = [];
    for (let epoch = 1, weight = 7; epoch <= EPOCHS; epoch++) {
      weight = (weight * 48271) % 2147483647;
      lines.push(`${epoch} ${weight}\n`);
    }
    expect(read("run", "0.out", "stdout")).to.equal(`secret training\n${lines.join("")}`);
    expect(read("run", "0.out", "metrics.csv")).to.equal(lines.join(""));
    await laptop.run(`conun job checkpoints ${jobId} --out saved`);
    expect(JSON.parse(read("saved", "0.out", "state")).join(" ")).to.equal(lines.at(-1).trim());
    const { out, log } = await laptop.run(`conun job logs ${jobId} 0`);
    const starts = [...out.matchAll(/starting at (\d+)/g)].map(([, epoch]) => Number(epoch));
    expect(starts, out).to.have.length(4);
    expect(
      starts.every((epoch, i) => i === 0 || epoch > starts[i - 1]),
      out,
    ).to.equal(true);
    expect((out + log).match(/pc\d/g), out + log).to.eql(machines);
  });
});
