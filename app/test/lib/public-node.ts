import type { Page } from "playwright-core";

/** Waits until a device's page is in a state. */
export const inState = (page: Page, state: string) => page.locator(`.now[data-state=${state}]`).waitFor();

/** Waits until a public node's page shows a payout, and returns its amounts in CON. */
export async function paidOn(page: Page) {
  await page.locator('.facts > :last-child .amount:not([title="0 CON"])').waitFor();
  const [earned, , heldBack, due, paid] = await page
    .locator(".facts .amount")
    .evaluateAll((all) => all.map(({ title }) => Number.parseFloat(title)));
  return { earned, heldBack, due, paid };
}
