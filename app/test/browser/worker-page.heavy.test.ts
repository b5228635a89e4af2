import { existsSync, mkdtempDisposableSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { withClient } from "@conun/cli-kit/internal";
import { type Address, Conun, con, getAccount, getBalance, getCredit, toUnits } from "@conun/sdk";
import type { NetworkDefinition } from "@conun/sdk/internal/node";
import { keystoreAddress, saveNetwork } from "@conun/sdk/node";
import { expect } from "chai";
import type { Page } from "playwright-core";
import { until } from "../../../test/lib/until.ts";
import { weekTime } from "../../../worker-node/src/idle/hours.ts";
import type { MachineReport, SeatRow } from "../../../worker-node/src/page/machine-report.ts";
import { readProgress } from "../../../worker-node/src/page/progress.ts";
import { type ServedPage, servePage } from "../../../worker-node/src/page/serve.ts";
import { readStatus } from "../../../worker-node/src/services/status/status-file.ts";
import { PageMachine } from "../../../worker-node/test/lib/page-process.ts";
import { barriers } from "../lib/axe.ts";
import { startCoordinator } from "../lib/coordinator.ts";
import { startMarket } from "../lib/market.ts";
import { hasBrowser, openStage, visit } from "../lib/stage.ts";

const DAY = 86_400;
const PRIMES = readFileSync(new URL("../../../examples/primes/primes.wasm", import.meta.url));
/** Hours that do not include the time of the test. */
const OTHER_DAY = `${weekTime(new Date(Date.now() + 3 * DAY * 1000)).slice(0, 3)} 01:00-02:00`;
const machine: MachineReport = {
  name: "attic <b>\u202e1</b>",
  state: "idle",
  cores: { running: 0, limit: 4 },
  reasons: [
    { code: "slots-taken", what: "Others hold all open slots.", todo: "3 jobs" },
    { code: "something-new", what: "Something else.", todo: "Wait." },
  ],
  earned: {
    week: 12.345,
    after: ["gas", "electricity"],
    worth: { amount: 0.6, currency: "EUR" },
    days: Array.from({ length: 14 }, (_, i) => ({ start: 1_800_000_000 + i * DAY, con: i - 1 })),
    hours: Array.from({ length: 24 }, (_, hour) => hour),
  },
};
const seats: readonly SeatRow[] = [
  { name: "lab <i>2</i>", group: "lab", reason: undefined, running: 3, days: [0, 1, 2, 0, 4, 3, 1] },
  {
    ...{ name: "desk", group: "office", running: 0, days: [1, 0, 0, 0, 0, 0, 0] },
    reason: { code: "in-use", what: "Somebody uses it", todo: "" },
  },
];

describe("the page of a worker", function () {
  this.timeout(120_000);
  let served: ServedPage;
  before(async function () {
    if (!hasBrowser) this.skip();
    served = await servePage(0, async () => ({ machines: [machine], seats }));
  });
  after(() => served?.stop());

  for (const language of ["en", "ko"] as const) {
    it(`shows earnings and reasons to everybody, and names as text (${language})`, async () => {
      const { page, errors } = await visit(served.url, { language, width: 360, dark: language === "ko" });
      await page.getByText("12.345 CON").waitFor();
      const text = await page.locator("main").textContent();
      expect(text).to.contain("attic <b>").and.contain("0.6 EUR").and.contain("Something else.");
      expect(text).to.contain(language === "en" ? "after network fees and electricity" : "수수료와 전기 요금 제외");
      expect(text).to.contain(language === "en" ? "Others hold all open slots." : "다른 작업자들이 모두 맡았습니다.");
      expect(text).to.contain("lab <i>2</i>").and.contain("11 CON");
      expect(text).to.contain(language === "en" ? "1/2" : "2대 중 1대");
      expect(text).to.contain(language === "en" ? "Somebody uses it" : "누군가 이 컴퓨터를 쓰고 있습니다.");
      expect(await barriers(page)).to.deep.equal([]);
      expect(errors).to.deep.equal([]);
      const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
      expect(overflow).to.be.at.most(0);
    });
  }

  it("follows the worker by itself, and says when the command has ended", async () => {
    let state: MachineReport["state"] = "off";
    const own = await servePage(0, async () => ({ machines: [{ ...machine, state, earned: undefined }], seats: [] }));
    try {
      const { page } = await visit(own.url, { before: (blank) => blank.clock.install() });
      await page.getByText("off", { exact: true }).waitFor();
      state = "working";
      await page.clock.fastForward(5_000);
      await page.getByText("working · 0/4 cores").waitFor();
      await own.stop();
      await page.clock.fastForward(5_000);
      await page.getByText("The worker's page is closed.").waitFor();
    } finally {
      await own.stop();
    }
  });
});

describe("a café's owner who reads Korean and has no terminal", function () {
  this.timeout(600_000);
  this.bail(true);
  const password = "우리 가게 비밀번호 1234";
  let folder: string;
  let [hub, seat] = [] as unknown as [PageMachine, PageMachine];
  let page: Page;
  let errors: readonly string[];
  let network: NetworkDefinition;
  let app: string;

  const look = { language: "ko", width: 380 } as const;
  const press = (name: string | RegExp, on = page) => on.getByRole("button", { name, exact: true }).click();
  /** Waits for a step, which everybody can use on a phone's width. */
  async function see(text: string, on = page): Promise<void> {
    await on.getByText(text).first().waitFor();
    expect(await on.evaluate(() => document.documentElement.scrollWidth - innerWidth), text).to.be.at.most(0);
  }

  before(async function () {
    if (!hasBrowser) this.skip();
    // With the two workers that `conun dev` has.
    const { market, url } = await openStage();
    const { chain, storage, deployment } = market;
    app = url;
    network = { name: "local", rpc: [chain.rpc], storage: [storage.url], deployment };
    folder = mkdtempSync(join(tmpdir(), "conun-cafe-"));
    // As on a machine with a display, of which this one cannot see whether somebody uses it.
    hub = new PageMachine(join(folder, "hub"), { CONUN_RUN_MODE: "auto", CONUN_RUN_IDLE_MINUTES: "100000000" });
    seat = new PageMachine(join(folder, "seat"));
    await hub.knowSpeed();
    ({ page, errors } = await visit((await hub.click()).ownerUrl, look));
  });
  after(async () => {
    await Promise.all([hub?.switchOff(), seat?.switchOff()]);
    if (folder !== undefined) rmSync(folder, { recursive: true, force: true });
  });

  it("gets from nothing to the first CON", async () => {
    await page.getByLabel("주소, 초대 링크 또는 연결 코드").fill(app);
    await press("연결하기");
    await see("이 네트워크에는 공개 플릿이 없습니다");
    await page.getByLabel("PC방의 카운터 컴퓨터").check();
    expect(await page.getByLabel("네트워크 주소").inputValue()).to.equal(app);
    // Another account has started the network.
    await page.getByLabel("네트워크 주소").fill("local");
    await press("다음");
    await see("http로 시작하는 웹 앱의 주소를 붙여 넣으세요");
    await page.getByLabel("네트워크 주소").fill(app);
    expect(await barriers(page)).to.deep.equal([]);
    await press("다음");
    await page.getByLabel("새 비밀번호").fill(password);
    await page.getByLabel("비밀번호 한 번 더").fill(password);
    await see("번 돈을 받을 지갑");
    await press("지갑 만들기");
    const [backup] = await Promise.all([page.waitForEvent("download"), press("백업 파일 저장")]);
    expect(readFileSync(await backup.path(), "utf8")).to.equal(readFileSync(join(hub.home, "wallet.json"), "utf8"));
    await see("잘 보관했습니다");
    await press("잘 보관했습니다");
    await see("잃을 수 있는 돈은 최대");
    await press("연습용 돈 받기");
    await page.getByLabel("지갑 비밀번호").fill("틀린 비밀번호");
    await press(/CON 맡기기/);
    await see("비밀번호가 틀렸습니다");
    await page.getByLabel("지갑 비밀번호").fill(password);
    const { offer } = await hub.at("stake");
    await Promise.all([page.waitForRequest(/owner\/act/), press(/CON 맡기기/)]);
    await hub.until(({ doing, step }) => doing === "stake" || step.name === "run");
    await page.reload();
    await see("준비가 끝났습니다");
    expect(await page.getByLabel("저절로 시작").isChecked()).to.equal(true);
    // A service takes longer to start, and the seat tries one.
    await page.getByLabel("저절로 시작").uncheck();
    await press("시작하기");
    await see("첫 CON까지 한 단계 남았습니다");
    await press("지금 바로 한 시간 동안 계산하기");
    await see("첫 CON을 벌었습니다");
    expect(await page.getByRole("link", { name: "웹 앱 열기" }).getAttribute("href")).to.equal(`${app}#/me?backup`);

    const owner: Address = await keystoreAddress(join(hub.home, "wallet.json"));
    await withClient(network, async (client) => {
      expect((await getAccount(client, { owner })).stake).to.equal(toUnits(con(offer.con)));
      const all = (await getCredit(client, { owner })) + (await getBalance(client, { address: owner }));
      expect(all > con("100"), "more than the gift").to.equal(true);
    });
    expect(await barriers(page)).to.deep.equal([]);
    expect(errors).to.deep.equal([]);
  });

  it("sees the finished tasks, and sets hours that the running worker follows", async () => {
    await page.locator(".facts", { hasText: /오늘 끝낸 일감[1-9]/ }).waitFor();
    await page.getByLabel("스레드 수").fill("2");
    await see("환경 변수 CONUN_WORK_CORES에서 정한 값입니다");
    await page.getByLabel("스레드 수").fill("1");
    await page.getByLabel("계산할 시간").fill("밤에만");
    await see("시간을 읽을 수 없습니다");
    await page.getByLabel("계산할 시간").fill(OTHER_DAY);
    await press("저장");
    await see("설정을 저장했습니다");
    await press("그만하기");
    await until("its hours hold it", () => readStatus(hub.stateDir)?.fleet?.own?.hold?.reason === "hours" || undefined);
    await press("지금 바로 한 시간 동안 계산하기");
    await hub.at("run", ({ rests }) => rests?.isNow === false);
    expect(errors).to.deep.equal([]);
  });

  it("joins a seat after a slip of the finger, makes a new line, and sees that the seat is gone", async () => {
    const opening = seat.click();
    await press("좌석 안내문 보기");
    await see("Start.cmd");
    await see("아직 좌석을 연결할 수 없습니다");
    const slip = String(await page.locator(".sheet code").textContent()).replace(/.$/, (last) =>
      last === "O" ? "0" : "O",
    );
    const [file] = await Promise.all([page.waitForEvent("download"), press("파일로 저장")]);
    await press("닫기");
    const { page: there } = await visit((await opening).ownerUrl, look);
    const typed = there.getByLabel("주소, 초대 링크 또는 연결 코드");
    await typed.fill(slip);
    await there.getByLabel("저절로 시작").uncheck();
    await press("연결하기", there);
    await see("연결 코드를 잘못 입력했거나", there);
    expect([await there.locator(".setup h2").textContent(), await typed.inputValue()]).to.deep.equal([
      "연결되지 않았습니다",
      slip,
    ]);
    await there.getByText("연결 코드가 파일에 있습니다").click();
    await there.getByLabel("conun-seat.txt 파일").setInputFiles(await file.path());
    await there.waitForFunction((old) => document.querySelector<HTMLInputElement>(".ask input")?.value !== old, slip);
    await press("연결하기", there);
    await see("카운터 컴퓨터에 연결되었습니다", there);
    expect(readFileSync(join(seat.home, ".config/systemd/user/conun-worker.service"), "utf8")).not.to.contain(
      "conun://",
    );
    await see("컴퓨터 2대 중");
    expect(await page.locator(".table").textContent()).not.to.match(/default|일감 0개/);
    await page.getByText("손님이 연결 코드를 봤다면").click();
    await Promise.all([press("새 코드 만들기"), press("좌석에서 빼기", there)]);
    await press("지금 나가기", there);
    const line = await page.locator(".sheet code").textContent();
    expect(await hub.refuses({ act: "listenAt", host: "none of its own" })).to.equal("ARGUMENT_INVALID");
    expect(line?.split("/").pop())
      .to.have.length(32)
      .and.not.equal(
        readFileSync(await file.path(), "utf8")
          .trim()
          .split("/")
          .pop(),
      );
    await press("닫기");
    await see("이 컴퓨터로 참여하기", there);
    await see("연결되어 있지 않습니다");
    await there.context().close();
  });

  it("finds the worker at work after the page was closed, pauses it and turns it off; a customer only looks", async () => {
    await hub.close();
    await see("페이지가 닫혔습니다");
    const { url, ownerUrl } = await hub.click();
    await page.goto(url);
    await see("여기서는 보기만 할 수 있습니다");
    expect(await page.locator("main button").count()).to.equal(0);
    await page.goto(ownerUrl);
    await press("잠시 멈추기");
    await see("잠시 멈춰 있습니다");
    await press("끄기");
    await see("지금 끄기");
    await press("지금 끄기");
    await see("작업 프로그램이 꺼져 있습니다");
    expect((await hub.report()).machines[0]?.state).to.equal("off");
    await page.context().close();
  });
});

describe("a PC's owner who has a public coordinator's command", function () {
  this.timeout(600_000);
  this.bail(true);
  const opened = new AsyncDisposableStack();
  let pc: PageMachine;
  let market: Awaited<ReturnType<typeof startMarket>>;
  let page: Page;
  let errors: readonly string[];
  let [url, pageUrl, config, keys, unit] = ["", "", "", "", ""];

  const press = (name: string) => page.getByRole("button", { name, exact: true }).click();
  const see = (text: string | RegExp, on = page) => on.getByText(text).first().waitFor();
  const paste = async (text: string, answer: string) => {
    await page.getByLabel("URL, invitation or join code").fill(text);
    await press("Join");
    await see(answer);
  };
  const save = async () => {
    await press("Save");
    await page.getByText("The settings are saved.", { exact: true }).waitFor();
  };
  const isHeldBy = (code: string) => pc.at("seat", ({ state }) => state?.code === code);
  const networkOf = ({ chain, storage, deployment }) => ({ rpc: [chain.rpc], storage: [storage.url], deployment });

  before(async function () {
    if (!hasBrowser) return this.skip();
    // Without other workers, which would take the node's tasks.
    market = await startMarket({ signal: new AbortController().signal });
    opened.defer(() => market.stop());
    const home = opened.use(mkdtempDisposableSync(join(tmpdir(), "conun-pc-"))).path;
    [config, keys] = [join(home, "worker.toml"), join(home, "keystores")];
    unit = join(home, ".config/systemd/user/conun-worker.service");
    url = await startCoordinator(market, opened);
    pc = new PageMachine(home, { CONUN_WORK_CORES: "" });
    opened.defer(() => pc.switchOff());
    const clicked = await pc.click();
    pageUrl = clicked.url;
    ({ page, errors } = await visit(clicked.ownerUrl, { width: 380 }));
    opened.defer(() => page.context().close());
  });
  after(() => opened.disposeAsync());

  it("is kept from staking on a PC that may be switched off, and can still join a fleet", async () => {
    const town = { name: "town", ...networkOf(market), money: { playMoney: false } };
    await saveNetwork(town, { path: join(pc.home, "networks.json") });
    writeFileSync(config, '[run]\nmode = "auto"\n');
    await page.getByText("Work with your own stake").click();
    await page.getByLabel("Network address").fill("town");
    await press("Next");
    await see("Join a fleet instead");
    expect(existsSync(keys)).to.equal(false);
    expect(await barriers(page)).to.deep.equal([]);
    await press("This machine stays on day and night");
    await page.getByText("Join a fleet instead").waitFor({ state: "detached" });
    expect(readProgress(pc.stateDir).staysOn).to.equal(true);
    rmSync(config);
  });

  it("reads the terms before joining, starts at login, and sees where the pay goes", async () => {
    await paste("conun-worker join --containers --service", "This is not a complete URL, invitation or join code.");
    await paste(`${url}/invte/s3cret`, "No coordinator or lab answers at this address.");
    expect(JSON.stringify(await pc.view())).not.to.contain("s3cret");
    await paste(`conun-worker join ${url}`, "The coordinator keeps 15%");
    await see("it cannot estimate your wait or your earnings");
    expect([config, keys, unit].filter(existsSync)).to.deep.equal([]);
    expect(await barriers(page)).to.deep.equal([]);

    await press("Accept and join");
    await see("Connected to the public fleet");
    await page.locator(".facts", { hasText: /Earned0 CON.*Paid0 CON/ }).waitFor();
    const address = await keystoreAddress(join(keys, "node.json"));
    expect(await page.locator("main code").allTextContents()).to.deep.equal([address, keys]);
    expect(readFileSync(config, "utf8")).to.contain('mode = "auto"');
    expect(existsSync(unit), "it starts at login").to.equal(true);
    expect(await barriers(page)).to.deep.equal([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).to.be.at.most(0);
  });

  it("sets a schedule and limits, which keeps the file's comments, and overrides the schedule for an hour", async () => {
    writeFileSync(config, '[run] # mine\nmode = "auto" # at first\n\n[work]\ncores = 2\nmax_task_seconds = 200\n');
    const threads = page.getByLabel("Threads");
    await until("the form follows the file", async () => (await threads.inputValue()) === "2" || undefined);
    await threads.fill("0");
    await see(/Enter a whole number from 1 to \d+/);
    await threads.fill("1");
    await page.getByLabel("Hours").fill("22-7");
    await see("These hours cannot be read.");
    expect(await page.getByRole("button", { name: "Save" }).isDisabled()).to.equal(true);
    await page.getByLabel("Hours").fill(OTHER_DAY);
    await page.getByLabel("Even while in use").check();
    await save();
    expect(readFileSync(config, "utf8")).to.equal(
      `[run] # mine\nhours = [ "${OTHER_DAY}" ]\nmode = "always" # at first\n\n[work]\ncores = 1\nmax_task_seconds = 200\n`,
    );
    await see(`Its schedule allows no work before ${OTHER_DAY.slice(0, 9)}`);
    await press("Compute now for one hour");
    await isHeldBy("computes");
    await see("idle · 0/1 cores");
  });

  it("sees the PC compute, and its tasks and earnings, also in a second tab", async () => {
    const second = await page.context().newPage();
    await second.goto(pageUrl);
    await market.give(market.account(1).address, con("10000"));
    await using requester = await Conun.connect({ ...networkOf(market), signer: market.account(1) });
    let isSeen = false;
    // On a loaded machine, the first tasks arrive after more than the default wait.
    const seesWork = (tab: Page) => tab.getByText("working · 1/1 cores").first().waitFor({ timeout: 240_000 });
    const seen = Promise.all([page, second].map(seesWork)).finally(() => {
      isSeen = true;
    });
    const inputs = ["20000000", "20000001", "20000002", "20000003"];
    while (!isSeen) {
      const options = { price: { stepPrice: con("0.01") }, batchSize: inputs.length, budget: con("500") };
      await (await requester.map(PRIMES, inputs, options)).settle();
    }
    await seen;
    for (const tab of [page, second]) {
      await see("idle · 0/1 cores", tab);
      await tab.locator(".facts", { hasText: /Tasks finished today[1-9]/ }).waitFor();
      await tab.locator(".facts", { hasText: /Held back(?!0 CON)/ }).waitFor();
    }
    expect(await second.locator("main button").count()).to.equal(0);
    await second.close();
  });

  it("is told of a typo in the file, also on a page that is opened afterwards, and corrects it there", async () => {
    const valid = readFileSync(config, "utf8");
    writeFileSync(config, valid.replace("01:00-02:00", "1-2"));
    await see(`In ${config}: run.hours`);
    await page.goto("about:blank");
    await pc.close();
    await page.goto((await pc.click()).ownerUrl);
    await see(`In ${config}: run.hours`);
    expect(await page.locator("main").textContent()).not.to.match(/\bstake|wallet/i);
    expect(await barriers(page)).to.deep.equal([]);
    await page.getByLabel("Hours").fill(OTHER_DAY);
    await press("Save");
    await see("Connected to the public fleet");
    expect(readFileSync(config, "utf8")).to.equal(valid);
  });

  it("leaves only after a question, still sees held-back pay and the key, and joins again without the pause", async () => {
    const address = await keystoreAddress(join(keys, "node.json"));
    await press("Pause");
    await isHeldBy("paused");
    await press("Leave the public fleet");
    await see(`is not paid yet, and will go to the key in ${keys}`);
    expect(await pc.at("seat")).to.include({ running: true });
    await press("Leave now");
    await see(`Your earnings at ${url}`);
    await page.locator(".facts", { hasText: /Held back(?!0 CON)/ }).waitFor();
    expect(await page.locator("main code").allTextContents()).to.deep.equal([address, keys]);
    expect(await page.getByLabel("URL, invitation or join code").inputValue()).to.equal("");
    expect(existsSync(unit)).to.equal(false);

    // The address of a web app that offers the coordinator, on a machine whose service manager does not answer.
    writeFileSync(join(pc.home, "bin", "systemctl"), "#!/bin/sh\nexit 1\n");
    await paste(`${url}/index.html#/earn`, "Accept and join");
    await press("Accept and join");
    await see("cannot start automatically on this machine");
    const again = await isHeldBy("hours");
    expect(again).to.include({ hub: url, running: true, paused: false, withMachine: false });
    expect(again.publicNode?.address).to.equal(address);
    await press("Turn off");
    await see("The worker is off");
    expect(errors).to.deep.equal([]);
  });
});
