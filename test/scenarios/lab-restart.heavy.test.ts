import { randomBytes } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { testImage } from "../lib/podman.ts";
import type { Program } from "../lib/process.ts";
import { postedBy, startPython, succeeded } from "../lib/snakemake.ts";
import { describeSnakemake } from "../lib/snakemake-workspace.ts";
import { until } from "../lib/until.ts";

const WAITING = "The network is not responding. Retrying for up to 30 minutes.";
const PYTHON_MAP = "import conun; print(list(conun.map(abs, [-7], native=True)))";

const says = (program: Program, text: string): Promise<unknown> =>
  until(`it says "${text}"`, () => program.log.includes(text), { seconds: 300, context: () => program.log });

describeSnakemake("a lab whose server restarts", ["pc1"], (newWorkspace) => {
  it("finishes a job that is being planned, and those that Snakemake and Python begin meanwhile", async () => {
    const { lab, laptop, folder, start, read } = newWorkspace();
    const image = await testImage(lab.computer("image").folder);
    mkdirSync(join(laptop.folder, "inputs"));
    writeFileSync(join(laptop.folder, "inputs/large"), randomBytes(20e6));
    const command = laptop.start(`conun job map inputs --image ${image} --placeholders -- wc -c {}`);
    await says(command, "for pool lab");
    await lab.validator.end();

    const python = await startPython(laptop, folder, ["-c", PYTHON_MAP]);
    const snakemake = await start(`
      rule greet:
        output: "greeting"
        shell: "echo hello > {output}"`);
    await using running = new AsyncDisposableStack();
    for (const program of [python, snakemake]) running.defer(async () => void (await program.end("SIGINT")));
    expect(await laptop.refused("conun status")).to.contain("CHAIN_UNAVAILABLE");
    const mistyped = `conun job map inputs --image ${image} --network ${lab.url}/typo/invite/secret -- wc`;
    expect(await laptop.refused(mistyped)).to.contain("NETWORK_UNREACHABLE");
    await Promise.all([command, python, snakemake].map((program) => says(program, WAITING)));

    lab.server.start("conun network start lab --no-index");
    await Promise.all([command, python, snakemake].map(succeeded));
    expect(command.out).to.contain("1 of 1");
    expect(command.log).to.contain("The network is responding again.");
    expect(python.out).to.equal("[7]\n");
    expect(read("greeting")).to.equal("hello\n");
    expect(postedBy(snakemake)).to.have.length(1);
  });
});
