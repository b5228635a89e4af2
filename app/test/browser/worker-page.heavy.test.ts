import { expect } from "chai";
import type { MachineReport, SeatRow } from "../../../worker-node/src/page/machine-report.ts";
import { type ServedPage, servePage } from "../../../worker-node/src/page/serve.ts";
import { barriers } from "../lib/axe.ts";
import { hasBrowser, visit } from "../lib/stage.ts";

const DAY = 86_400;
const machine: MachineReport = {
  name: "attic <b>\u202e1</b>",
  state: "idle",
  cores: { running: 0, limit: 4 },
  reasons: [
    { code: "slots-taken", what: "Others hold all open slots.", todo: "3 jobs" },
    { code: "something-new", what: "Something else.", todo: "Wait." },
  ],
  earned: {
    week: 12.345,
    after: ["gas", "electricity"],
    worth: { amount: 0.6, currency: "EUR" },
    days: Array.from({ length: 14 }, (_, i) => ({ start: 1_800_000_000 + i * DAY, con: i - 1 })),
    hours: Array.from({ length: 24 }, (_, hour) => hour),
  },
};
const seats: readonly SeatRow[] = [
  { name: "lab <i>2</i>", group: "lab", reason: undefined, running: 3, days: [0, 1, 2, 0, 4, 3, 1] },
  {
    ...{ name: "desk", group: "office", running: 0, days: [1, 0, 0, 0, 0, 0, 0] },
    reason: { code: "in-use", what: "Somebody uses it", todo: "" },
  },
];

describe("the page of a worker", function () {
  this.timeout(120_000);
  let served: ServedPage;
  before(async function () {
    if (!hasBrowser) this.skip();
    served = await servePage(0, async () => ({ machines: [machine], seats }));
  });
  after(() => served?.stop());

  for (const language of ["en", "ko"] as const) {
    it(`shows earnings and reasons to everybody, and names as text (${language})`, async () => {
      const { page, errors } = await visit(served.url, { language, width: 360, dark: language === "ko" });
      await page.getByText("12.3 CON").waitFor();
      const text = await page.locator("main").textContent();
      expect(text).to.contain("attic <b>").and.contain("0.6 EUR").and.contain("Something else.");
      expect(text).to.contain(language === "en" ? "after gas and electricity" : "수수료와 전기 요금 제외");
      expect(text).to.contain(language === "en" ? "Others hold all open slots." : "다른 작업자들이 모두 맡았습니다.");
      expect(text).to.contain("lab <i>2</i>").and.contain("1/2").and.contain("11 CON");
      expect(text).to.contain(language === "en" ? "Somebody uses it" : "누군가 이 컴퓨터를 쓰고 있습니다.");
      expect(await barriers(page)).to.deep.equal([]);
      expect(errors).to.deep.equal([]);
      const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
      expect(overflow).to.be.at.most(0);
    });
  }

  it("follows the worker by itself, and says when the command has ended", async () => {
    let state: MachineReport["state"] = "off";
    const own = await servePage(0, async () => ({ machines: [{ ...machine, state, earned: undefined }], seats: [] }));
    try {
      const { page } = await visit(own.url, {});
      await page.getByText("off", { exact: true }).waitFor();
      state = "working";
      await page.getByText("at work · 0/4 cores").waitFor();
      await own.stop();
      await page.getByText("The worker's page is closed.").waitFor();
    } finally {
      await own.stop();
    }
  });
});
