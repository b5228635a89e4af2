import { expect } from "chai";
import type { Page } from "playwright-core";
import { describeWithEngines, membersHere, startNetwork } from "../../../network-node/test/lib/network.ts";
import { barriers } from "../lib/axe.ts";
import { changeNetwork, hasBrowser, visit } from "../lib/stage.ts";

const USED = "Used by this browser";
const rowOf = (page: Page, country: string) => page.getByRole("row").filter({ hasText: country });

describeWithEngines("the web app on a network of one's own", () => {
  before(function () {
    if (!hasBrowser) this.skip();
  });

  it("shows how the members are, and goes on by the other when the one that served it stops", async () => {
    await using stack = new AsyncDisposableStack();
    const members = (await membersHere(2)).map((one, index) => ({ ...one, country: index === 0 ? "KR" : "SG" }));
    const network = await startNetwork(2, { members });
    stack.defer(() => network.stop());
    const [first, second] = network.members;
    // By another name than it has published, as on its administrator's machine.
    const url = `${first?.url.replace("127.0.0.1", "localhost")}/`;
    const { page, errors } = await visit(url, {});
    stack.defer(() => page.context().close());

    await page.getByRole("link", { name: "Validators" }).click();
    await page.getByText("Active: 2 of 2. The network needs 2. One failure would halt it.").waitFor();
    for (const country of ["South Korea", "Singapore"]) await rowOf(page, country).getByText(USED).waitFor();
    expect(await page.locator(".world .member-shape").count()).to.equal(2);
    expect(await barriers(page)).to.deep.equal([]);
    expect(errors).to.deep.equal([]);

    // A list that lacks a member: it is learned from the contract.
    const listed = {
      members: [{ account: network.wallet(0).address, name: "", url: first?.url }],
      rpc: [],
      storage: [],
    };
    const before = (page: Page) => changeNetwork(page, listed);
    const late = await visit(`${url}#/about`, { before, context: { serviceWorkers: "block" } });
    await late.page
      .getByRole("cell", { name: new URL(`${second?.url}`).host })
      .first()
      .waitFor();
    await late.page.context().close();

    await page.waitForFunction(() => navigator.serviceWorker.ready.then(({ active }) => active?.state === "activated"));
    await page.reload();
    await rowOf(page, "South Korea").getByText(USED).waitFor();
    await first?.stop();
    await rowOf(page, "South Korea").getByText("Not responding").waitFor();
    await page.getByText("the network is halted").waitFor();
    await rowOf(page, "Singapore").getByText(USED).waitFor();
    expect(await page.locator(".world [data-state=silent]").count()).to.equal(1);
    expect(await rowOf(page, "South Korea").getByText(USED).count()).to.equal(0);

    await page.getByRole("link", { name: "Jobs" }).click();
    await page.locator("main .notice.empty").waitFor();

    // A new visit, by what the browser has kept.
    await page.setViewportSize({ width: 360, height: 800 });
    await page.goto(`${url}#/members`);
    await page.reload();
    await rowOf(page, "Singapore").getByText(USED).waitFor();
    expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).to.be.at.most(0);
    expect(await barriers(page)).to.deep.equal([]);
  });
});
