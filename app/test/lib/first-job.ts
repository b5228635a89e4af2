import { readFileSync } from "node:fs";
import { expect } from "chai";
import type { Locator, Page } from "playwright-core";
import { barriers } from "./axe.ts";
import type { Stage } from "./stage.ts";

/** What somebody who has never seen it may need for a first job, in seconds; most of it is their own reading. */
const MOST_SECONDS = 120;
const FINAL = { en: "final", ko: "확정됨" };

/** The labels in bold in the steps of the guide's example. */
function labelsInGuide(): string[] {
  const guide = readFileSync(new URL("../../../docs/guides/app.md", import.meta.url), "utf8");
  const [steps = ""] = /^1\. .*?\n\n/ms.exec(guide) ?? [];
  const labels = [...steps.matchAll(/\*\*(.+?)\*\*/g)].map(([, label = ""]) => label);
  expect(labels).to.have.length(5);
  return labels;
}

export const post = (page: Page) => page.locator(".new-post > .button");
export const ready = (page: Page) => page.locator(".new-post > .button:enabled").waitFor({ timeout: 60_000 });

/** Posts the form's example from a fresh profile, and waits until its result is final. In English, it follows the guide. */
export async function postFirstJob(stage: Stage, language: "en" | "ko"): Promise<void> {
  const began = Date.now();
  const { page, errors } = await stage.page("#/new", { language, width: language === "ko" ? 360 : 1280 });
  const [form, start, account, confirm, end] = language === "en" ? labelsInGuide() : [];
  const labelled = (selector: string, hasText = ""): Locator => page.locator(selector, { hasText }).first();
  await labelled("h1", form).waitFor();
  await ready(page);
  expect(await page.locator(".tried img").count(), "results before anything is paid").to.be.at.least(1);
  expect(await barriers(page)).to.deep.equal([]);
  await post(page)
    .filter({ hasText: start ?? "" })
    .click();
  await labelled(".wallets button", account).click();
  await page.locator("dialog .terms").waitFor();
  await labelled("dialog .button", confirm).click();
  await page.waitForURL(/#\/job\/0x/);
  await page.locator(".pictures img").first().waitFor({ timeout: 90_000 });
  await page.locator(".legend", { hasText: FINAL[language] }).waitFor({ timeout: 90_000 });
  expect((Date.now() - began) / 1000).to.be.below(MOST_SECONDS);
  await labelled("main", end).waitFor({ timeout: 90_000 });
  expect(errors).to.deep.equal([]);
  await page.context().close();
}
