import { execFile } from "node:child_process";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect } from "chai";
import { describeWithEngines } from "../../network-node/test/lib/network.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { blocksOf } from "../../test/lib/documents.ts";
import { startLab } from "../../test/lib/lab.ts";
import { joinDesktops, moveTraining } from "../../test/lib/moving-training.ts";
import { pythonWithTorch } from "./lib/pytorch.ts";

const EPOCHS = 400;
const WEIGHTS = "import sys, torch; print({name: one.tolist() for name, one in torch.load(sys.argv[1]).items()})";

describeWithEngines("the training example", function () {
  this.timeout(3_600_000);

  it("is the script that the guide shows", () => {
    const { code } = blocksOf("docs/guides/training.md").find(({ info }) => info === "python torch");
    for (const part of code.split("    ...\n"))
      expect(readFileSync(at("examples/train/train.py"), "utf8")).to.contain(part);
  });

  it("ends with the weights and losses of an undisturbed run after three moves", async () => {
    await using lab = await startLab("conun network start lab --closed --trusted");
    const [laptop, workers, python] = await Promise.all([lab.user("student"), joinDesktops(lab), pythonWithTorch()]);
    const path = (...names) => join(laptop.folder, ...names);
    cpSync(at("examples/train/train.py"), path("train.py"));
    writeFileSync(path("seeds"), "1\n");
    const command = `conun job map train.py --lines seeds --native --arg ${EPOCHS}`;
    const { jobId } = await moveTraining(lab, workers, laptop, command);
    await laptop.run(`conun job get ${jobId} --out moved`);
    await laptop.run(`${command} --name undisturbed --yes --out undisturbed`);

    const [moved, undisturbed] = ["moved", "undisturbed"].map((run) =>
      readFileSync(path(run, "0.out", "stdout"), "utf8"),
    );
    expect(undisturbed.match(/^epoch \d+ loss 0\.\d+$/gm)).to.have.length(EPOCHS);
    expect(moved).to.equal(undisturbed);
    const weightsOf = async (run) =>
      (await promisify(execFile)(python, ["-c", WEIGHTS, path(run, "0.out", "weights.pt")])).stdout;
    expect(await weightsOf("moved")).to.equal(await weightsOf("undisturbed"));
  });
});
