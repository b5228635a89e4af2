// The two networks on which the manual's examples run.

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { TEST_DEV } from "../../lib/dev-network.ts";
import { Computer, startLab } from "../../lib/lab.ts";
import { startDesktop } from "../../lib/snakemake.ts";
import { type Network, type Reader, runExample } from "./example.ts";

const START: Readonly<Record<Network, (opened: AsyncDisposableStack) => Promise<Reader>>> = {
  async local(opened) {
    const folder = mkdtempSync(join(tmpdir(), "conun-guides-"));
    opened.defer(() => rmSync(folder, { recursive: true, force: true }));
    const computer = new Computer(folder, opened);
    await computer.start(`conun ${TEST_DEV.join(" ")} --output json`).line();
    return computer;
  },
  async lab(opened) {
    const lab = opened.use(await startLab("conun network start lab --closed --trusted"));
    const [reader] = await Promise.all([lab.user("student"), startDesktop(lab, "pc1")]);
    return reader;
  },
};

/** The pages share the network, so one that lists jobs must omit the others'. */
export function describeExamples(network: Network, pages: readonly string[]): void {
  describe(`the manual's examples on the network "${network}"`, function () {
    this.timeout(600_000);
    const opened = new AsyncDisposableStack();
    let reader: Reader;
    before(async () => {
      reader = await START[network](opened);
    });
    after(() => opened.disposeAsync());
    for (const page of pages) it(page, () => runExample(page, network, reader));
  });
}
