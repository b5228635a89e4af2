// The two networks on which the manual's examples run.

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { TEST_DEV } from "../../lib/dev-network.ts";
import { Computer, startLab } from "../../lib/lab.ts";
import { startDesktop } from "../../lib/snakemake.ts";
import { type Network, runExample } from "./example.ts";

const START: Readonly<Record<Network, (opened: AsyncDisposableStack) => Promise<Computer>>> = {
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

/**
 * The pages share the network, so one that lists jobs must omit the others'.
 *
 * @param more Further tests on the same network, by their titles.
 */
export function describeExamples(
  network: Network,
  pages: readonly string[],
  more: Readonly<Record<string, (reader: Computer) => Promise<void>>> = {},
): void {
  describe(`the manual's examples on the network "${network}"`, function () {
    this.timeout(600_000);
    const opened = new AsyncDisposableStack();
    let reader: Computer;
    before(async () => {
      reader = await START[network](opened);
    });
    after(() => opened.disposeAsync());
    for (const page of pages) it(page, () => runExample(page, network, reader));
    for (const [title, test] of Object.entries(more)) it(title, () => test(reader));
  });
}
