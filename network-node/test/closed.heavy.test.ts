import { writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { Conun, con } from "@conun/sdk";
import { marginOf } from "@conun/sdk/members";
import { expect } from "chai";
import { Wallet } from "ethers";
import { visit } from "../../app/test/lib/stage.ts";
import { primesPath } from "../../cli/src/installed.ts";
import { inputOf, JOB, PROGRAM } from "../../test/lib/long-runs.ts";
import { until } from "../../test/lib/until.ts";
import { openFolder } from "../src/folder/folder.ts";
import { readPeerIds } from "../src/health/probes.ts";
import { describeWithEngines, membersHere, startNetwork } from "./lib/network.ts";
import { peopleOf } from "./lib/people.ts";

describeWithEngines("a network that was created closed", () => {
  const opened = new AsyncDisposableStack();
  let [network, people, second, invitation] = [];
  const context = () => network.log.join("\n");
  const refusalAt = async (url, secret) =>
    (await fetch(`${url}/invite/${secret.slice(-40)}/status`)).headers.get("conun-access");

  before(async () => {
    network = opened.adopt(await startNetwork(1, { closed: true }), (one) => one.stop());
    people = await peopleOf(network, opened);
  });
  after(() => opened.disposeAsync());

  it("serves the web app's data only to a browser that has opened an invitation", async () => {
    const [{ url }] = network.members;
    const { page } = await visit(url, {});
    await page.getByRole("heading", { name: "This network is closed" }).waitFor();
    const isAdmitted = (response) => response.url() === `${url}/rpc` && response.ok();
    await Promise.all([page.waitForResponse(isAdmitted), page.goto(await people.invite("visitor"))]);
    expect(page.url()).to.equal(`${url}/#/`);
    await Promise.all([page.waitForResponse(isAdmitted), page.reload()]);
    await people.administer("revoke", "visitor");
    await page.reload();
    await page.getByText("The invitation was revoked.").waitFor();
    await page.close();
  });

  it("draws no CON in a dry run", async () => {
    writeFileSync(join(network.path, "input"), "1000\n");
    const job = ["job", "run", resolve(primesPath()), "--input", join(network.path, "input")];
    const planned = await people.type(await people.invite("planner"), ...job, "--dry-run");
    expect(planned.out, planned.log).to.contain("nothing was sent");
    const [{ access }] = network.members;
    await access.sync();
    expect(access.ledger.state.users.get("planner").days).to.deep.equal({});
  });

  it("counts the segments that the relay posts against the user who started the run", async () => {
    const [{ access, folder }] = network.members;
    const worker = await people.join(await people.invite("home", "--worker"));
    // This process presents the validator's credentials at 127.0.0.1.
    const url = (await people.invite("patient")).replace("127.0.0.1", "localhost");
    const { deployment } = folder.genesis;
    const signer = Wallet.createRandom();
    await using owner = await Conun.connect({ rpc: `${url}/rpc`, storage: `${url}/storage`, deployment, signer });
    const job = await owner.map(PROGRAM, [inputOf(2)], { ...JOB, timeouts: {} });
    const run = await owner.startLongRun(job, { budget: con("1") });
    expect(run.relayed).to.equal(true);
    const jobs = () => access.report([access.ledger.state.users.get("patient")]).users[0].jobs;
    await until("a segment is counted", () => jobs() > 1, { context: () => context() + worker.log });
    await worker.end("SIGKILL");
  });

  it("passes the checks of a worker's doctor until its invitation is revoked", async () => {
    const report = await people.doctor();
    for (const name of ["rpc", "contracts", "stake", "storage"]) expect(report).to.contain(`ok    ${name}:`);
    await people.administer("revoke", "home");
    expect(await people.doctor()).to.contain("fail  network: The invitation was revoked.");
  });

  it("lets a new validator follow the chain only while its invitation is valid", async () => {
    const [{ url, folder }] = network.members;
    const [{ port }] = await membersHere(1);
    const path = join(network.path, "second");
    const place = ["--name", "second", "--country", "DE", "--host", "127.0.0.1", "--port", `${port}`, "--folder", path];
    expect((await people.stranger("network", "join", url, ...place)).log).to.contain("an invitation is needed");
    const joined = await people.stranger("network", "join", await people.invite("second"), ...place);
    expect(await joined.ended, joined.log).to.equal(0);
    second = await network.start(await openFolder(path));
    await second.founded(AbortSignal.timeout(120_000));
    expect(second.access.isClosed).to.equal(true);

    await people.administer("quota", "second", "--expires", "1h");
    const { access, chain } = network.members[0];
    const { expires } = access.ledger.state.users.get("second");
    access.ledger.state.users.get("second").expires = 1;
    await until("it is disconnected", () => /disconnect a node[\s\S]*chain runs again/.test(context()), { context });
    const blocks = () => chain.current?.head().number ?? 0;
    const before = blocks();
    await people.invite("somebody");
    await until("blocks pass", () => blocks() > before + 8);
    expect(await readPeerIds(folder.settings)).to.deep.equal([]);
    expect(second.chain.current.head().number).to.be.at.most(before);
    access.ledger.state.users.get("second").expires = expires;
  });

  it("admits it as a validator, which then needs no invitation and copies content", async () => {
    await people.administer("add", second.health.status().account, "--yes");
    await until("it has a seat", () => network.members[0].roster.seats.length === 2, { context });
    await until("it signs receipts", () => second.storage.current?.service.keeper !== undefined, { context });
    await people.administer("revoke", "second");
    invitation = await people.invite("student");
    const { cid } = await (await fetch(`${invitation}/storage/v0/objects`, { method: "POST", body: "hello" })).json();
    const there = `${second.url}/invite/${invitation.slice(-40)}`;
    await until("it has a copy", async () => (await fetch(`${there}/storage/v0/group/blocks/${cid}`)).ok, { context });
    await until(
      "it has the count",
      async () => (await (await fetch(`${there}/access/usage`)).json()).users[0].uploadedBytes === 5,
    );
    const own = await people.type(invitation, "network", "usage");
    expect(own.out, own.log)
      .to.match(/student +active +0 +0 of 1000 +5 B of 10 GB/)
      .and.not.contain("somebody");
    const margin = () => marginOf([network.members[0], second].map(({ health }) => health.status()));
    await until("both have noticed each other", () => margin().working === 2, { context });
    expect((await people.type(second.url, "network", "status")).out).to.contain("2 of 2 are running");
  });

  it("applies a revocation on all validators, also after a restart", async () => {
    await people.administer("revoke", "student");
    expect(await refusalAt(second.url, invitation)).to.equal("revoked");
    await second.stop();
    second = await network.start(second.folder);
    expect((await fetch(`${second.url}/status`)).ok).to.equal(false);
    await second.founded(AbortSignal.timeout(120_000));
    expect(await refusalAt(second.url, invitation)).to.equal("revoked");
    await people.administer("open");
    expect((await fetch(`${second.url}/status`)).ok).to.equal(true);
  });
});
