import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import type { Page } from "playwright-core";
import { describeWithEngines } from "../../../network-node/test/lib/network.ts";
import { type Computer, type Lab, startLab } from "../../../test/lib/lab.ts";
import { testImage } from "../../../test/lib/podman.ts";
import type { Program } from "../../../test/lib/process.ts";
import { barriers } from "../lib/axe.ts";
import { expectDraining, expectInvitations, expectLoadCharts } from "../lib/lab-machines.ts";
import { hasBrowser, visit } from "../lib/stage.ts";

const EVE = "<u>eve</u>";
const MARKUP = "<img src=x onerror=alert(1)>";
const TRAINING = `printf '\\033[31m%s\\033[0m\\n' '${MARKUP}' >&2; n=0; while :; do n=$((n+1)); echo "epoch $n" >&2; sleep 3; done`;
const BRIEF = "echo reading >&2; dd if=/dev/zero of=/dev/null bs=20M count=2 status=none; sleep 2; cat";
const MONEY = /\bCON\b|\$|earned|stake|chain|budget|refund|\bfinal\b/i;

describeWithEngines("the web app of a lab", () => {
  const opened = new AsyncDisposableStack();
  let lab: Lab;
  let image: string;
  let ada: Computer;
  let elm: Program;
  let page: Page;
  let errors: readonly string[];
  let evesInvitation: string;
  let adasPage: Page;

  async function open(invitation, look = {}) {
    const visited = await visit(invitation, { ...look, context: { ignoreHTTPSErrors: true, serviceWorkers: "block" } });
    opened.defer(() => visited.page.context().close());
    return visited;
  }
  const map = (name, options, script) => [
    ...`conun job map --image ${image} --yes ${options}`.split(" "),
    ...(name === undefined ? [] : ["--name", name]),
    ...["--", "sh", "-c", script],
  ];
  const row = (table, hasText, on = page) =>
    on.getByRole("table", { name: table }).getByRole("row").filter({ hasText });
  const job = (hasText) => page.locator(".queued-jobs > li").filter({ hasText }).first();
  async function expectSound(on) {
    expect(await barriers(on)).to.deep.equal([]);
    expect(await on.evaluate(() => document.documentElement.scrollWidth - innerWidth)).to.be.at.most(0);
    expect(await on.locator("main :is(img, u)").count()).to.equal(0);
  }

  async function expectLabPage(on) {
    await expectSound(on);
    expect(await on.locator("body").textContent()).not.to.match(MONEY);
  }
  const press = (name, on = adasPage) => on.getByRole("button", { name, exact: true }).last().click();
  const idOn = (on) => on.url().split("/").at(-1);
  async function openJob(on, hasText) {
    await on.goto(on.url().replace(/#.*/, "#/jobs"));
    await on.locator(".job-table > li").filter({ hasText }).getByRole("link").click();
  }

  before(async function () {
    if (!hasBrowser) return this.skip();
    lab = opened.use(await startLab());
    image = await testImage(join(lab.server.folder, "image"));
    ({ page, errors } = await open(await lab.invite("admin --replace")));
  });
  after(() => opened.disposeAsync());

  it("opens on the empty lab, without the market's pages", async () => {
    await page.getByText("No machine has joined yet").waitFor();
    await row("Usage", "admin").waitFor();
    expect(await page.locator("#pages a, footer a").allTextContents()).to.deep.equal(["Status", "Jobs"]);
    await expectSound(page);
    for (const path of ["economy", "disputes", "earn", "pay", "me", "new"]) {
      await page.getByRole("link", { name: "Jobs", exact: true }).click();
      await page.getByText("Nobody has posted a job yet").waitFor();
      await page.goto(page.url().replace("jobs", path));
      await page.getByRole("heading", { name: "Page not found." }).waitFor();
    }
    await page.getByRole("link", { name: "Status" }).click();
  });

  it("shows a finished job with its time, memory and thread-hours", async () => {
    const invitation = await lab.invite("desktops --worker --machines 2");
    const desktop = (name) => lab.desktop(name, invitation, { env: { CONUN_WORK_CORES: "2" } });
    const adasInvitation = await lab.invite("ada");
    ada = lab.computer("ada");
    [elm] = await Promise.all([desktop("elm"), desktop("oak"), ada.run("conun login", { input: adasInvitation })]);
    adasPage = (await open(adasInvitation)).page;
    await row("Machines", /oak.*Idle.*0 of 2/).waitFor();
    mkdirSync(join(ada.folder, "reads"));
    writeFileSync(join(ada.folder, "reads", "one"), "ACGT");
    await ada.run(map("align reads", "reads --threads 2 --check 0 --out aligned", BRIEF));
    const steps = readFileSync(join(ada.folder, "aligned", "index.csv"), "utf8")
      .split("\n")[1]
      .split(",")[3];
    const [{ time }] = JSON.parse((await ada.run("conun network usage --output json")).out).users;
    expect(time.threadHours).to.be.closeTo((2 * Number(steps)) / 1e6 / 3600, 1e-9);
    await row("Usage", `ada${Number(time.threadHours.toPrecision(3))}`).waitFor();

    await job(/align reads.*ada.*1 of 1 succeeded/)
      .getByRole("link")
      .click();
    await page.getByText(/(oak|elm) · succeeded · .*sec · peak memory \d+ MiB/).waitFor();
    await page.getByText(/used 0\.00\d+ thread-hours/).waitFor();
    await expectLabPage(page);
    await page.goto(`${page.url()}?task=0`);
    await page.getByRole("dialog").getByRole("log").getByText("reading").waitFor();
    await page.keyboard.press("Escape");
    await page.getByRole("link", { name: "Status" }).click();
  });

  it("says how to read a private job's logs, and to retry it", async () => {
    await ada.run(map("patients", "reads --private --out secret", BRIEF));
    await job("Private job").getByRole("button", { name: "Logs" }).click();
    await page.getByText(/logs are encrypted.*conun job logs 0x/).waitFor();
    expect(await page.locator("main").textContent()).not.to.contain("patients");
    await job("Private job").getByRole("link").first().click();
    await page.getByText("cannot tell which tasks failed").waitFor();
    expect(await page.locator('[data-part="succeeded"]').count()).to.equal(0);
    await adasPage.goto(adasPage.url().replace(/#.*/, `#/job/${idOn(page)}`));
    await press("Retry failed tasks");
    await adasPage.getByText(/has its key.*conun job retry 0x\w{8} --failed/).waitFor();
    await press("Close");
    await page.getByRole("link", { name: "Status" }).click();
  });

  it("lists a task's large output, and names the command that saves it", async () => {
    writeFileSync(join(ada.folder, "tasks"), JSON.stringify({ args: [], files: { "<u>a.fq": "reads/one" } }));
    const script = "head -c 11000000 /dev/zero > '/out/<u>a.bam'";
    await ada.run(map(undefined, "--jsonl tasks --check 0 --out sorted", script));
    let largest = 0;
    page.on("response", async (response) => {
      if (response.url().includes("/ipfs/"))
        largest = Math.max(largest, (await response.body().catch(() => "")).length);
    });
    await job(/head.*1 of 1 succeeded/)
      .getByRole("link")
      .click();
    await page.goto(`${page.url()}?task=0`);
    const dialog = page.getByRole("dialog");
    for (const text of ["<u>a.bam 11 MB", "run: conun job get 0x", "succeeded"])
      await dialog.getByText(text).first().waitFor();
    expect(await dialog.textContent()).not.to.match(/stopped|conun\/files|Download/);
    expect(largest).to.be.below(100_000);
    await page.keyboard.press("Escape");
    await page.getByRole("heading", { name: "head", exact: true }).waitFor();
    await page.goto(page.url().replace(/#.*/, "#/jobs?name=head"));
    await page.getByRole("link", { name: "head", exact: true }).waitFor();
    expect(await page.getByRole("link", { name: "align reads" }).count()).to.equal(0);
    await page.getByRole("link", { name: "Status" }).click();
  });

  it("charts each machine's CPU and memory use", () => expectLoadCharts({ lab, page, open, expectSound }));

  it("lets the administrator drain a machine, and undo that", () => expectDraining({ lab, page, open, expectSound }));

  it("lets the administrator invite and revoke", () => expectInvitations({ lab, page, open, expectSound }));

  it("shows who runs, why others wait, and live logs, with markup as text", async () => {
    await elm.end();
    evesInvitation = await lab.invite(EVE);
    await lab.computer("eve").run("conun login", { input: evesInvitation });
    await lab.computer("eve").run(map(`train ${MARKUP}`, "--lines - --no-wait", TRAINING), { input: "1\n2\n" });
    await row("Machines", /oak.*Busy.*2 of 2/)
      .getByText(`${EVE}: 2 tasks`)
      .waitFor();
    await ada.run(map("classify photos", "--lines - --no-wait", "cat"), { input: "1\n2\n3\n" });
    await row("Machines", /elm.*Off/).waitFor();
    for (const reason of [`oak: busy with jobs of ${EVE}`, "elm: off"])
      await job("classify").getByText(reason).waitFor();

    await job(`train ${MARKUP}`).getByRole("button", { name: "Logs" }).click();
    const log = page.getByRole("log").first();
    const lines = (await log.textContent()).split("\n");
    expect(lines[0]).to.equal(MARKUP);
    await log.getByText(`epoch ${lines.length + 1}`).waitFor();
    await row("Usage", EVE).waitFor();
    await expectSound(page);
    await job("classify").getByRole("link").click();
    await page.getByRole("heading", { name: "classify photos" }).waitFor();
    await page.getByText("elm: off").waitFor();
    await press("Stop job", page);
    await page.getByRole("heading", { name: "Stop this job of ada?" }).waitFor();
    await press("Stop job", page);
    await page.getByText("3 without a result").waitFor();
    await page.getByRole("link", { name: "Status" }).click();
    expect(errors).to.deep.equal([]);
  });

  it("shows a user only their own usage, and nothing once they are revoked", async () => {
    const phone = (await open(evesInvitation, { width: 360, dark: true, language: "ko" })).page;
    await row("사용량", EVE, phone).waitFor();
    expect(await row("사용량", "ada", phone).count()).to.equal(0);
    await expectSound(phone);
    const head = await phone.locator("thead").last().boundingBox();
    expect(head.x + head.width, "column headings stay off a narrow screen").to.be.at.most(0);
    await lab.server.run(`conun network revoke ${EVE}`);
    await phone.getByText("The invitation was revoked.").waitFor();
    expect(await phone.getByText("oak").count()).to.equal(0);
    await row("Usage", `${EVE}revoked`).waitFor();
    await job(/train.*2 without a result/)
      .getByRole("link")
      .click();
    await page.getByText("No further task will run.").waitFor();
    await page.getByRole("link", { name: "Status" }).click();
  });

  it("gives the results of a retry to the command that it names, which checks them", async () => {
    await openJob(adasPage, "classify photos");
    await press("Retry unfinished tasks");
    await adasPage.getByRole("heading", { name: "Run 3 tasks again?" }).waitFor();
    await press("Retry");
    await adasPage.getByText("All 3 tasks succeeded.").waitFor();
    await adasPage.goto(`${adasPage.url()}?task=2`);
    const dialog = adasPage.getByRole("dialog");
    await dialog.getByText("once the job's checks have passed").waitFor();
    const command = await dialog.getByText(/^conun job get 0x/).textContent();
    await ada.run(`${command} --out again`);
    expect(readFileSync(join(ada.folder, "again", "2.out"), "utf8").trim()).to.equal("3");
    await adasPage.goto("about:blank");
  });

  it("marks its data as old while the server is down, and recovers", async () => {
    await lab.validator.end();
    const notice = page.locator(".lab-status > .stale", { hasText: "The network is not responding" });
    await notice.waitFor();
    await row("Machines", "oak").waitFor();
    lab.server.start("conun network start lab --no-index");
    await notice.waitFor({ state: "detached" });
  });
});
