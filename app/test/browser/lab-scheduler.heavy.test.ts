import { expect } from "chai";
import type { Page } from "playwright-core";
import { describeWithEngines } from "../../../network-node/test/lib/network.ts";
import { type Computer, type Lab, startLab } from "../../../test/lib/lab.ts";
import { testImage } from "../../../test/lib/podman.ts";
import { until } from "../../../test/lib/until.ts";
import { barriers } from "../lib/axe.ts";
import { hasBrowser, visit } from "../lib/stage.ts";

const MARKUP = "<img src=x onerror=alert(1)>";
const SCRIPT = `read x; echo '${MARKUP}' $x >&2; case $x in exit) exit 3;; long) sleep 3600;; esac; echo done $x`;

describeWithEngines("the web app of a lab with a scheduler", () => {
  const opened = new AsyncDisposableStack();
  let lab: Lab;
  let ada: Computer;
  let [adas, bobs, admins]: Page[] = [];
  let id: string;

  async function open(invitation) {
    const { page } = await visit(invitation, { context: { ignoreHTTPSErrors: true, serviceWorkers: "block" } });
    opened.defer(() => page.context().close());
    return page;
  }
  const goTo = (page, path) => page.goto(page.url().replace(/(#.*)?$/, `#${path}`));
  const stopButton = (page) => page.getByRole("button", { name: "Stop job", exact: true });

  before(async function () {
    if (!hasBrowser) return this.skip();
    lab = opened.use(await startLab("conun network start lab --closed --trusted"));
    const desktop = lab.desktop("elm", await lab.invite("desktops --worker --machines 1"), {
      env: { CONUN_WORK_CORES: "1" },
    });
    const input = await lab.invite("ada");
    ada = lab.computer("ada");
    await Promise.all([ada.run("conun login", { input }), desktop]);
    const image = await testImage(lab.computer("image").folder, ["sh", "sleep"]);
    const map = `conun job map --image ${image} --lines - --name sweep --no-wait --output json`.split(" ");
    const { out } = await ada.run([...map, "--", "sh", "-c", SCRIPT], { input: "ok\nexit\nlong\nok\n" });
    id = JSON.parse(out).jobId;
    adas = await open(input);
    bobs = await open(await lab.invite("bob"));
    admins = await open(await lab.invite("admin --replace"));
  });
  after(() => opened.disposeAsync());

  it("shows a job's state to everybody, and its logs to its user", async () => {
    const item = adas
      .locator(".queued-jobs > li")
      .filter({ hasText: /sweep.*1 of 4 succeeded · 1 failed · 1 running/ });
    await item.getByRole("button", { name: "Logs" }).click();
    await item.getByRole("log", { name: "Task 1" }).getByText(`${MARKUP} exit`).waitFor();
    await goTo(bobs, `/job/${id}`);
    await bobs.getByText("Tasks are running.").waitFor();
    await bobs.getByText("Only the job's user and the administrator can read its logs.").waitFor();
    expect(await stopButton(bobs).count()).to.equal(0);
  });

  it("shows its user the causes, the timeline and a task's result, and nobody else", async () => {
    await goTo(adas, `/job/${id}`);
    const failure = adas.locator(".job-failures > li").filter({ hasText: /exit code 3 · elm/ });
    await failure.getByText(`${MARKUP} exit`).waitFor();
    await adas.getByRole("heading", { name: "Timeline" }).waitFor();
    await goTo(adas, `/job/${id}?task=0`);
    await adas.getByRole("dialog").getByText("done ok").waitFor();
    await goTo(bobs, `/job/${id}?task=0`);
    await bobs.getByRole("dialog").getByText("no result").waitFor();
    expect(await bobs.getByText(/done ok|exit code 3/).count()).to.equal(0);
  });

  it("lets the administrator stop it", async () => {
    await goTo(adas, `/job/${id}`);
    await stopButton(adas).waitFor();
    await goTo(admins, `/job/${id}`);
    await stopButton(admins).click();
    await admins.getByRole("heading", { name: "Stop this job of ada?" }).waitFor();
    await stopButton(admins).last().click();
    await adas.getByText("The job ended before all its tasks had run.").waitFor();
    expect([await barriers(adas), await adas.locator("main img").count()]).to.deep.equal([[], 0]);
  });

  it("lists it without the job that pays for it", async () => {
    const hasStatement = async () => (await ada.run("conun pool list")).out.includes("statements");
    await until("the server has its pool", hasStatement);
    await goTo(bobs, "/jobs");
    await bobs.reload();
    await bobs.locator(".job-table > li").getByText("1 of 4 succeeded").waitFor();
    expect(await bobs.locator(".job-table > li").count()).to.equal(1);
  });

  it("lets its user retry the failed and unfinished tasks", async () => {
    await adas.getByRole("button", { name: "Retry unfinished tasks" }).click();
    await adas.getByText("limits: 1–3.").waitFor();
    await adas.getByText(`conun job retry ${id.slice(0, 10)} --failed`).waitFor();
    await adas.getByRole("button", { name: "Retry", exact: true }).click();
    await adas.getByText(/0 of 3 succeeded · 1 failed \(exit code 3\) · 1 running/).waitFor();
    const retry = /0x\w+/.exec(adas.url())[0];
    expect(retry).not.to.equal(id);
    expect((await ada.run(`conun job logs ${retry} 1`)).out).to.contain(`${MARKUP} long`);
  });
});
