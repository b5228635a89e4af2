// What browser/lab.heavy.test.ts checks of a lab's machines and of its administrator's controls.
import { cpus, totalmem } from "node:os";
import { expect } from "chai";
import type { Locator, Page } from "playwright-core";
import type { Lab } from "../../../test/lib/lab.ts";
import { until } from "../../../test/lib/until.ts";
import type { Visit } from "./stage.ts";

interface Scene {
  readonly lab: Lab;
  /** The administrator's status page. The desktops `elm` and `oak` are idle. */
  readonly page: Page;
  readonly open: (invitation: string) => Promise<Visit>;
  readonly expectSound: (page: Page) => Promise<void>;
}

const BOB = "<u>bob</u>";

const rowOf = (page: Page, table: string, hasText: string | RegExp): Locator =>
  page.getByRole("table", { name: table }).getByRole("row").filter({ hasText });
const press = (within: Page | Locator, name: string): Promise<void> =>
  within.getByRole("button", { name, exact: true }).click();

export async function expectLoadCharts({ page, expectSound }: Scene): Promise<void> {
  const oak = rowOf(page, "Machines", "oak");
  await oak.getByText(new RegExp(`\\d+% of ${cpus().length} thread`)).waitFor();
  await oak.getByText(` of ${Number((totalmem() / 2 ** 30).toFixed(1))} GiB`).waitFor();
  const line = oak.locator('[data-kind="cpu"] [data-part="line"]');
  const points = async (): Promise<number> => String(await line.getAttribute("d")).split(/[ML]/).length - 1;
  await until("the chart has several samples", async () => (await points()) > 2);
  await page.reload();
  expect(await points(), "a page that opens now shows the past").to.be.above(2);
  await page.getByLabel("Time shown in the charts").selectOption("Last 60 minutes");
  await oak.getByRole("img", { name: /^Last 60 minutes: mean \d+%, peak [1-9]\d*%$/ }).waitFor();
  await oak.getByRole("img", { name: /^Last 60 minutes: mean [\d.]+ GiB, peak [\d.]+ GiB$/ }).waitFor();
  await expectSound(page);
  expect(await page.locator("main").innerHTML()).not.to.match(/\b(CON|[Ss]take|chain|gas|fees?|price|validator)\b/);
}

export async function expectDraining({ lab, page }: Scene): Promise<void> {
  await press(page, "Drain: oak");
  await rowOf(page, "Machines", /oak.*Draining/).waitFor();
  expect((await lab.server.run("conun status")).out).to.match(/^oak +draining/m);
  await press(page, "Undrain: oak");
  await rowOf(page, "Machines", /oak.*Idle/).waitFor();

  const framing = await page.context().newPage();
  const address = new URL("framing.html", page.url()).href;
  await framing.route(address, (route) => route.fulfill({ contentType: "text/html", body: '<iframe src="./">' }));
  await framing.goto(address);
  const frame = framing.frameLocator("iframe");
  await frame.getByRole("table", { name: "Usage" }).getByText("ada").waitFor();
  expect(await frame.getByRole("button", { name: /Invite|Drain|Revoke/ }).count(), "inside a frame").to.equal(0);
  await framing.close();
}

export async function expectInvitations({ lab, page, open, expectSound }: Scene): Promise<void> {
  const dialog = page.getByRole("dialog");
  const create = async (label: string, text: string): Promise<void> => {
    await dialog.getByLabel(label).fill(text);
    await press(dialog, "Create invitation");
  };
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await press(page, "Invite a user");
  await create("Name", BOB);
  await dialog.getByRole("heading", { name: `Invitation for ${BOB}` }).waitFor();
  await press(dialog, "Copy");
  await dialog.getByText("Copied").waitFor();
  const invitation = String(await page.evaluate("navigator.clipboard.readText()"));
  await dialog.getByText(invitation).waitFor();
  await expectSound(page);
  await press(dialog, "Close");
  await dialog.waitFor({ state: "detached" });
  const kept = `${await page.content()} ${await page.evaluate("JSON.stringify([localStorage, sessionStorage])")}`;
  expect(kept).not.to.contain(invitation.split("/").at(-1));

  const bobs = (await open(invitation)).page;
  await rowOf(bobs, "Usage", BOB).waitFor();
  await rowOf(bobs, "Machines", "oak").getByRole("img").first().waitFor();
  expect(await bobs.getByRole("button", { name: /Invite|Drain|Revoke|Replace/ }).count()).to.equal(0);
  await press(page, `Revoke: ${BOB}`);
  await press(dialog, "Cancel");
  await bobs.reload();
  await rowOf(bobs, "Usage", BOB).waitFor();
  await press(page, `Revoke: ${BOB}`);
  await press(dialog, "Revoke");
  await bobs.getByText("The invitation was revoked.").waitFor();
  await rowOf(page, "Invitations", BOB).waitFor({ state: "detached" });
  await bobs.close();

  await press(page, "Invite desktops");
  await dialog.getByLabel("Name").fill("annex");
  await create("Number of desktops", "2.5");
  await dialog.getByText("Enter a whole number from 1 to 256.").waitFor();
  await create("Number of desktops", "3");
  const first = await dialog.getByText("/invite/").textContent();
  await press(dialog, "Close");
  await press(page, "Replace: annex");
  await press(dialog, "Replace");
  expect(await dialog.getByText("/invite/").textContent()).not.to.equal(first);
  await press(dialog, "Close");
  await rowOf(page, "Invitations", /annex.*0 of 3 joined/).waitFor();

  const { users } = JSON.parse((await lab.server.run("conun network usage --output json")).out);
  const termsOf = (name: string): unknown[] => {
    const user = users.find((one: { name: string }) => one.name === name);
    return [user.computeQuota, user.storageQuota, user.outputQuota, user.stake, user.per, user.expires];
  };
  expect([termsOf(BOB), termsOf("annex")], "as from the command").to.deep.equal([termsOf("ada"), termsOf("desktops")]);
}
