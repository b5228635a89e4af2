import { createHash, X509Certificate } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { fetchWithPin, pinOf } from "@conun/sdk/internal";
import { marginOf } from "@conun/sdk/members";
import { expect } from "chai";
import { launch } from "../../app/test/lib/chromium.ts";
import { primesPath } from "../../cli/src/installed.ts";
import { until } from "../../test/lib/until.ts";
import { restoreBackup } from "../src/backup/restore.ts";
import { saveArchive } from "../src/backup/save.ts";
import { openFolder } from "../src/folder/folder.ts";
import { urlOf } from "../src/folder/settings.ts";
import type { Member } from "../src/member/member.ts";
import { describeWithEngines, membersHere, startNetwork, type TestNetwork } from "./lib/network.ts";
import { peopleOf } from "./lib/people.ts";
import { startRelay } from "./lib/relay.ts";

describeWithEngines("a closed network with TLS, behind relays that record its traffic", () => {
  const opened = new AsyncDisposableStack();
  const relays = [];
  const secrets = [];
  let network: TestNetwork;
  let people: Awaited<ReturnType<typeof peopleOf>>;
  let first: Member;
  let second: Member;
  let student: string;
  let fingerprint: string;
  const context = () => network.log.join("\n");

  /** Starts a validator that publishes a relay's port in place of its own. */
  async function startBehindRelay(path) {
    const { settings } = await openFolder(path);
    const relay = opened.use(await startRelay(settings.port));
    relays.push(relay);
    const url = urlOf({ ...settings, port: relay.port });
    writeFileSync(join(path, "member.toml"), `url = "${url}"\n`, { flag: "a" });
    const member = await network.start(await openFolder(path));
    await member.founded(AbortSignal.timeout(240_000));
    return member;
  }
  async function invite(...args) {
    const { out, log } = await people.stranger("network", "invite", ...args, "--member", first.folder.path);
    expect(out, log).to.match(/^https:\/\/[\d.:]+\/tls-[\w-]{43}\/invite\/\w{40}\n$/);
    fingerprint ??= /\b[\da-f]{64}\b/.exec(log)?.[0];
    secrets.push(out.trim().slice(-40));
    return out.trim();
  }

  before(async () => {
    const members = (await membersHere(1)).map((member) => ({ ...member, tls: true }));
    network = opened.adopt(await startNetwork(1, { closed: true, members }), (one) => one.stop());
    await network.members[0].stop();
    first = await startBehindRelay(network.folders[0].path);
    await until("its new URL is published", () => first.roster.seats[0].url === first.url, { context });
    people = await peopleOf(network, opened);
    student = await invite("student");
  });
  after(() => opened.disposeAsync());

  it("runs a job on a worker that has joined", async () => {
    const worker = await people.join(await invite("desktop", "--worker"));
    const input = join(network.path, "input");
    writeFileSync(input, "1000\n");
    const job = await people.type(student, "job", "run", resolve(primesPath()), "--input", input, "--yes");
    expect(job.out, job.log + worker.log).to.equal("168\n");
    await worker.end("SIGKILL");
  });

  it("shows Chromium the fingerprint that `invite` prints, and the web app after its warning", async () => {
    await using browser = await launch();
    const page = await browser.newPage();
    page.setDefaultTimeout(240_000);
    expect(String(await page.goto(student).catch(String))).to.contain("ERR_CERT_AUTHORITY_INVALID");
    await page.locator("#error-code").click();
    const [pem] = /-----BEGIN[^-]+-----[^-]+-----END[^-]+-----/.exec(await page.locator("body").innerText());
    expect(createHash("sha256").update(new X509Certificate(pem).raw).digest("hex")).to.equal(fingerprint);
    await page.locator("#details-button").click();
    const isAdmitted = (response) => response.url() === `${first.url}/rpc` && response.ok();
    await Promise.all([page.waitForResponse(isAdmitted), page.locator("#proceed-link").click()]);
    expect(page.url()).to.equal(`${first.url}/#/`);
  });

  it("gives a second validator its own pin, which the first one and the clients learn", async () => {
    const [{ port }] = await membersHere(1);
    const path = join(network.path, "second");
    const place = ["--name", "second", "--country", "DE", "--host", "127.0.0.1", "--port", `${port}`, "--folder", path];
    const joined = await people.stranger("network", "join", await invite("second"), ...place);
    expect(await joined.ended, joined.log).to.equal(0);
    second = await startBehindRelay(path);
    expect(pinOf(second.url)).to.be.a("string").and.not.equal(pinOf(first.url));
    await people.administer("add", second.health.status().account, "--yes");
    await until("it signs receipts", () => second.storage.current?.service.keeper !== undefined, { context });
    const stored = await fetchWithPin(`${student}/storage/v0/objects`, { method: "POST", body: "confidential" });
    const copy = `${student.replace(first.url, second.url)}/storage/v0/group/blocks/${(await stored.json()).cid}`;
    await until("it has a copy", async () => (await fetchWithPin(copy)).ok, { context });
    const margin = () => marginOf([first, second].map(({ health }) => health.status()));
    await until("both have noticed each other", () => margin().working === 2, { context });
    for (const url of [student, second.url]) {
      const { out, log } = await people.type(url, "network", "status");
      expect(out, out + log).to.contain("2 of 2 are running");
    }
  });

  it("keeps the pin in a backup", async () => {
    const { signal } = new AbortController();
    const file = join(network.path, "backup.tar.gz");
    await saveArchive(first.folder, file, { kind: "backup", signal });
    const restored = await restoreBackup(file, join(network.path, "restored"), signal);
    expect(restored.settings.pin).to.equal(pinOf(student));
  });

  it("tells a returning user when other servers answer at its addresses", async () => {
    const [one, two] = relays;
    one.target = second.folder.settings.port;
    two.target = first.folder.settings.port;
    for (const command of ["job list", "network usage", "network status"]) {
      expect((await people.type(student, ...command.split(" "))).log).to.contain("does not match the pin in its URL");
    }
  });

  it("has sent nothing in clear text", () => {
    for (const recorded of relays.map((relay) => relay.recorded())) {
      expect(recorded.length).to.be.above(10_000);
      const readable = [...secrets, "Bearer", "HTTP/1.1", "confidential"].filter((text) => recorded.includes(text));
      expect(readable).to.deep.equal([]);
    }
  });
});
