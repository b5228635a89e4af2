import { createHash } from "node:crypto";
import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { startApp } from "../../../cli/src/local/app.ts";
import { writeSums } from "../../../scripts/release/sums.ts";
import { barriers } from "../lib/axe.ts";
import { changeNetwork, hasBrowser, openStage, visit } from "../lib/stage.ts";

const ARCHIVE = "conun-0.2.0-win-x64.zip";
const WINDOWS = "Mozilla/5.0 (Windows NT 10.0; Win64; x64)";

describe("earning, in a real browser", function () {
  this.timeout(180_000);
  before(function () {
    if (!hasBrowser) this.skip();
  });

  it("leads a reader of Korean to the file for Windows, and says what a café would gain or lose", async () => {
    using release = mkdtempDisposableSync(join(tmpdir(), "conun-earn-"));
    await using closing = new AsyncDisposableStack();
    const app = await startApp((await openStage()).market, { port: 0, release: release.path });
    closing.defer(() => app?.stop());
    const context = { userAgent: WINDOWS, serviceWorkers: "block" } as const;
    const { page, errors } = await visit(`${app?.url}#/about`, { language: "ko", width: 360, context });
    closing.defer(() => page.context().close());
    await page.getByRole("link", { name: "벌기", exact: true }).click();
    await page.getByText("여기에는 아직 내려받을 프로그램이 없습니다.").waitFor();
    // A name such as "local" is known only to the account that started the network.
    expect(await page.locator(".begin pre").last().textContent()).to.equal(app?.url);

    writeFileSync(join(release.path, ARCHIVE), Buffer.alloc(1_500_000, "program"));
    writeSums(release.path);
    await page.reload();
    const saving = page.waitForEvent("download");
    await page.getByRole("link", { name: /Windows용 내려받기 · 1\.5\s?MB/ }).click();
    const saved = await saving;
    const digest = createHash("sha256")
      .update(readFileSync(await saved.path()))
      .digest("hex");
    expect([saved.suggestedFilename(), await page.locator(".digest code").textContent()]).to.deep.equal([
      ARCHIVE,
      digest,
    ]);
    const jargon = page.getByText(/SHA-256|가스|conun-worker/).filter({ visible: true });
    expect(await jargon.allTextContents()).to.deep.equal([]);
    expect(await page.locator("footer").textContent()).to.contain("이 컴퓨터");
    await page.getByRole("button", { name: "Linux(x64)" }).click();
    await page.getByText("여기에는 아직 Linux(x64)용 프로그램이 없습니다.").waitFor();
    await page.getByText("Start.sh").waitFor();

    await page.getByText("연습용 돈이라 쓸 수 없고").waitFor();
    await page.getByRole("button", { name: "50석 PC방" }).click();
    await page.getByLabel("이 일이 아니면 꺼 둘 컴퓨터입니다").check();
    // Other tests may have posted work, at any price.
    await page.getByLabel("1 CON의 값").fill("0");
    // 50 computers that rest for 12 hours of 30 days at 97 W, and 140 won a kWh.
    await page.getByText(/컴퓨터 50대로 한 달에 ₩24[45],000 손해입니다/).waitFor();
    await page.getByRole("button", { name: "이 컴퓨터 속도 재기" }).click();
    await page.getByText(/이 컴퓨터의 코어는 보통 속도의 [\d,]+%입니다/).waitFor();
    await page.getByLabel("하루에 노는 시간").fill("25");
    await page.getByText("1부터 24까지의 숫자를 넣으세요.").waitFor();
    expect(await page.locator(".months").count()).to.equal(0);
    expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).to.be.at.most(0);
    expect(await barriers(page)).to.deep.equal([]);

    // Another network than this machine's own is found by the app's address.
    await changeNetwork(page, { faucet: undefined, downloads: "javascript:alert(1)" });
    await page.reload();
    await page.getByText("이 페이지의 운영자에게 요청하세요.").waitFor();
    expect(await page.locator(".begin pre").last().textContent()).to.equal(app?.url);
    expect(errors).to.deep.equal([]);
  });
});
