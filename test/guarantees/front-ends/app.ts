import { readFile } from "node:fs/promises";
import { launch } from "../../../app/test/lib/chromium.ts";
import { installWallet } from "../../../app/test/lib/wallet.ts";
import { startApp } from "../../../cli/src/local/app.ts";
import { PRIMES } from "../../lib/default-market.ts";
import { LIMITS, PRIME_COUNTS } from "../kinds.ts";
import { Books } from "../lib/books.ts";
import { PATIENCE_SECONDS } from "../lib/cell.ts";
import { given, type Options, type Subject } from "../lib/subject.ts";
import type { User } from "../lib/user.ts";

/** Opens the web app with the user's wallet. It closes with the network. */
export async function openApp({ network, key, storageUrl }: User, place: string) {
  const { market, rpc } = network;
  const { deployment } = market;
  const browser = await network.shared("browser", () => launch());
  market.defer(() => browser.close());
  const served = { chain: { rpc, chainId: deployment.chainId }, deployment, storage: { url: storageUrl } };
  const server = await startApp(served, { port: 0 });
  market.defer(() => server.stop());
  const page = await browser.newPage({ locale: "en-US", reducedMotion: "reduce", serviceWorkers: "block" });
  page.setDefaultTimeout(PATIENCE_SECONDS * 1000);
  await installWallet(page, { rpc, address: key.address, privateKey: key.privateKey });
  await page.goto(server.url + place);
  return page;
}

type Page = Awaited<ReturnType<typeof openApp>>;

/** Goes as far as the question before the payment. @returns Why the page does not ask it. */
async function fillForm(page: Page, options: Options): Promise<string | undefined> {
  await page.locator("input[type=file][accept*='.wasm']").first().setInputFiles(PRIMES);
  await page.locator("[data-drop=inputs]").getByRole("radio").nth(1).check({ force: true });
  await page.locator("#new-text").fill(LIMITS.join("\n"));
  await page.locator(".tried", { hasText: PRIME_COUNTS[1] }).waitFor();
  await page.locator(".new-more summary").click();
  for (const [name, value] of given(options)) {
    const field = page.locator(`#new-${name}`);
    if ((await field.count()) === 0) return `The form has no field "${name}".`;
    await field.fill(`${value}`);
  }
  const problem = page.locator(".notice.trouble");
  for (const button of [".new-post > .button:enabled", ".wallets button:has-text('Test Wallet')"]) {
    await page.locator(button).or(problem).first().click();
  }
  await page.locator("dialog .terms").or(problem).first().waitFor();
  return (await problem.allInnerTexts())[0];
}

async function confirm(page: Page): Promise<void> {
  await page.locator("dialog .terms").waitFor();
  await page.locator("dialog .actions .button").first().click();
}

/** The page cannot sign with a browser's wallet, so it asks before a challenge. This user always agrees. */
async function challengeUntilPaid(page: Page, books: Books): Promise<void> {
  const offer = page.getByRole("button", { name: /^Challenge (all|the wrong)/ });
  while ((await books.paidTasks()) < LIMITS.length) {
    if (await offer.isVisible()) await offer.click().then(() => confirm(page));
    await page.waitForTimeout(1000);
  }
}

export const app: Subject = {
  name: "web app",
  hasProofs: true,
  refuses: ["private", "pool"],
  async run(user, options) {
    await using page = await openApp(user, "#/new");
    const error = await fillForm(page, options);
    if (error !== undefined) return { error };
    await confirm(page);

    await challengeUntilPaid(page, new Books(user));
    await page.getByText("All 2 results are here.").waitFor();
    await page.locator(".job-checks", { hasText: /This browser has recomputed [12] of the 2 tasks\./ }).waitFor();
    const saving = page.waitForEvent("download");
    await page.getByRole("button", { name: "Download as one table" }).click();
    const table = await readFile(await (await saving).path(), "utf8");
    return { outputs: table.split("\r\n").slice(1, -1) };
  },
  expected: () => LIMITS.map((limit, task) => `${limit},${PRIME_COUNTS[task]}`),
};
