import { expect } from "chai";
import type { Page } from "playwright-core";
import { barriers } from "./axe.ts";
import type { Stage } from "./stage.ts";

/** What somebody who has never seen it may need for a first job, in seconds; most of it is their own reading. */
const MOST_SECONDS = 120;
const FINAL = { en: "final", ko: "확정됨" };

export const post = (page: Page) => page.locator(".new-post > .button");
export const ready = (page: Page) => page.locator(".new-post > .button:enabled").waitFor({ timeout: 60_000 });

/** Posts the form's example from a fresh profile, and waits until its result is final. */
export async function postFirstJob(stage: Stage, language: "en" | "ko"): Promise<void> {
  const began = Date.now();
  const { page, errors } = await stage.page("#/new", { language, width: language === "ko" ? 360 : 1280 });
  await ready(page);
  expect(await page.locator(".tried img").count(), "results before anything is paid").to.be.at.least(1);
  expect(await barriers(page)).to.deep.equal([]);
  await post(page).click();
  await page.locator(".wallets button").first().click();
  await page.locator("dialog .terms").waitFor();
  await page.locator("dialog .button").first().click();
  await page.waitForURL(/#\/job\/0x/);
  await page.locator(".pictures img").first().waitFor({ timeout: 90_000 });
  await page.locator(".legend", { hasText: FINAL[language] }).waitFor({ timeout: 90_000 });
  expect((Date.now() - began) / 1000).to.be.below(MOST_SECONDS);
  expect(errors).to.deep.equal([]);
  await page.context().close();
}
