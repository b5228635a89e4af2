import { expect } from "chai";
import { openApp } from "./front-ends/app.ts";
import { long } from "./kinds.ts";
import { cross, describeGuarantees, type Scenario } from "./lib/suite.ts";

const evidence: Scenario = {
  title: "the web app states how many segments are confirmed",
  setting: { honestWorkers: 2 },
  async play(cell) {
    cell.start();
    const { summary } = await cell.expectRightResults();
    const { total, confirmed } = summary.checked.segments;
    expect(confirmed).to.equal(total).and.to.be.above(2);
    await using page = await openApp(cell.user, `#/job/${summary.jobId}`);
    await page.getByRole("button", { name: "Check the results here" }).click();
    const sentence = `A second owner has confirmed ${total} of ${total} segments, and this browser has recomputed \\d+\\.`;
    await page.getByText(new RegExp(sentence)).waitFor();
  },
};

describeGuarantees(cross([evidence], [long]));
