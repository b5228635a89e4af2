import { globSync, mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { devices } from "playwright-core";
import { describeWithEngines, membersHere } from "../../../network-node/test/lib/network.ts";
import { at } from "../../../scripts/lib/workspace.ts";
import { blocksOf } from "../../../test/lib/documents.ts";
import { PRIMES } from "../../../test/lib/own-network.ts";
import { startCommand } from "../../../test/lib/process.ts";
import { until } from "../../../test/lib/until.ts";
import { publicSection } from "../../../worker-node/test/lib/public-nodes.ts";
import { barriers } from "../lib/axe.ts";
import { post } from "../lib/first-job.ts";
import { inState, paidOn } from "../lib/public-node.ts";
import { hasBrowser, visit } from "../lib/stage.ts";

const PHONE = { language: "ko", width: 360, context: { userAgent: devices["Pixel 7"].userAgent } } as const;

describeWithEngines("an open network, launched as its page says", () => {
  it("pays browsers that join from a validator's and a coordinator's app, and takes their jobs", async function () {
    if (!hasBrowser) return this.skip();
    this.timeout(900_000);
    await using stack = new AsyncDisposableStack();
    const folder = stack.use(mkdtempDisposableSync(join(tmpdir(), "conun-open-"))).path;
    writeFileSync(join(folder, "password"), "correct horse battery staple", { mode: 0o600 });
    const [{ port }] = await membersHere(1);
    const validator = `http://127.0.0.1:${port}`;
    const fleet = await publicSection();
    const env = {
      ...process.env,
      CONUN_CONFIG_DIR: join(folder, "config"),
      CONUN_DATA_DIR: join(folder, "data"),
      CONUN_PASSWORD_FILE: "password",
      CONUN_KEY_PASSWORD_FILE: "password",
      CONUN_PUBLIC_PORT: `${fleet.port}`,
      CONUN_RUN_MODE: "always",
    };
    let count = 0;
    const start = (line, input?) => {
      const [program, ...args] = line.split(" ");
      const started = startCommand(at("bin", program), args, { name: `${count++}`, folder, env, input });
      stack.defer(() => started.end("SIGINT"));
      return started;
    };
    const type = async (line, input?) => {
      const command = start(line, input);
      expect(await command.ended, `${line}\n${command.log}`).to.equal(0);
      return command.out;
    };
    const [settings, [newWallet, fund], [init, stake, payouts, serve]] = blocksOf("docs/operate/open-network.md").map(
      ({ code }) =>
        code
          .replace("https://node.example.org", validator)
          .replace("https://fleet.example.org", fleet.url)
          .replace("AMOUNT", "4000")
          .replace(/ +#.*/g, "")
          .split("\n"),
    );

    await type(`conun network new open --here 1 --port ${port}`);
    const [file] = globSync(join(folder, "open/*/member.toml"));
    writeFileSync(file, [readFileSync(file, "utf8"), ...settings].join("\n"));
    await start("conun network start open --no-index").line();
    const [owner] = /0x\w{40}/.exec(await type(newWallet));
    await type(`${fund.replace("ADDRESS", owner).replace("NAME", "open")} --yes`);
    await type(init);
    for (const line of [stake, payouts]) await type(`${line} --wallet-password-file password --yes`);
    const coordinator = start(serve);
    const isUp = () =>
      fetch(fleet.url).then(
        ({ ok }) => ok,
        () => false,
      );
    await until("the coordinator", isUp, { seconds: 300, context: () => coordinator.log });

    const visits = [await visit(`${validator}/#/earn`, {}), await visit(`${fleet.url}/#/earn`, PHONE)];
    for (const { page } of visits) {
      stack.defer(() => page.context().close());
      expect(await page.locator("main pre").first().textContent()).to.equal(`conun-worker join ${fleet.url}`);
      await page.locator(".months").waitFor();
      expect(await barriers(page)).to.deep.equal([]);
      await page.locator(".join button.button").click();
      await inState(page, "waiting");
      await type(
        `conun job map ${PRIMES} --lines - --task-fee 0.5 --batch-size 4 --network open --no-wait --yes`,
        "10\n20\n30\n40\n",
      );
      await paidOn(page);
      expect(await barriers(page)).to.deep.equal([]);
      expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).to.be.at.most(0);
      await page.getByRole("button", { name: /Back up the key|열쇠 백업하기/ }).click();
      await page.locator(".words").waitFor();
      const words = await page.locator(".words li").allTextContents();
      await page.goto(new URL("#/me", page.url()).href);
      await page.getByRole("button", { name: /backup|백업/ }).click();
      await page.locator("dialog textarea").fill(words.join(" "));
      await page.locator("dialog [type=submit]").click();
      await page.getByText(/This backup is correct|올바른 백업입니다/).waitFor();
      await page.goBack();

      await page.getByRole("button", { name: /Spend on a job|내 작업에 쓰기/ }).click();
      await page.locator("[aria-labelledby=new-what] input[accept]").setInputFiles(PRIMES);
      await page.getByText("primes.wasm").first().waitFor();
      await post(page).click();
      await page.locator("dialog .terms").waitFor();
      await page.locator("dialog .button").first().click();
      await page.locator(".legend", { hasText: /final|확정됨/ }).waitFor();
    }
    expect(visits.flatMap(({ errors }) => errors)).to.deep.equal([]);
  });
});
