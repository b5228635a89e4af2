import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { startLab } from "../lib/lab.ts";
import { testImage } from "../lib/podman.ts";
import { until } from "../lib/until.ts";

describe("the status of a lab", function () {
  this.timeout(600_000);

  it("names machines, users and reasons, and has a private job's result wait for its check", async () => {
    await using lab = await startLab();
    const invitation = await lab.invite("desktops --machines 2");
    const env = { CONUN_WORK_CORES: "1", CONUN_RUN_MODE: "always" };
    const [, pc2] = await Promise.all(["pc1", "pc2"].map((name) => lab.desktop(name, invitation, { env })));
    const ada = await lab.user("ada");
    const bob = await lab.user("bob");
    const image = await testImage(join(ada.folder, "image"));
    const lines = join(ada.folder, "lines");
    writeFileSync(lines, "1\n");
    const map = `conun job map --image ${image} --lines ${lines} --yes`;
    const says = (program, text) => until(text, () => program.log.includes(text), { context: () => program.log });
    const shown = async (computer, line) => (await computer.run(`conun ${line}`)).out;

    await lab.computer("pc2").run("conun-worker pause");
    const { jobId } = JSON.parse((await ada.run(`${map} --check 0 --no-wait --output json -- sleep 9999`)).out);
    const id = jobId.slice(0, 10);
    await until("it runs", async () => /^machine +pc1/m.test(await shown(ada, `job explain ${id} 0`)));
    const waiting = bob.start(`${map} --private --out results -- cat`);
    await says(waiting, "0/1 results in");
    const hasReasons = async () => /pc1: busy with jobs of ada.*pc2: paused/s.test(await shown(bob, "status"));
    await until("the status says why it waits", hasReasons);
    expect(await shown(lab.server, "status")).to.match(
      new RegExp(
        `pc1 +busy +1/1 +2/16 GiB +- +1 of ${id} \\(ada\\)\npc2 +paused +0/1 .*\nada +${id} +sleep .*\nbob +0x\\w+ +- `,
        "s",
      ),
    );
    expect(await shown(bob, "job list --all")).to.match(new RegExp(`^${id} +sleep `, "m"));
    expect(await shown(bob, `job describe ${id}`)).to.match(/^name +sleep$/m);
    const inHand = async () => (await lab.computer("pc1").run("conun-worker status")).out.includes(`${id} (ada)`);
    await until("the worker's status names the job", inHand);

    await lab.computer("pc2").run("conun-worker resume");
    await says(waiting, "0/1 results in, 1 waiting for checks");
    await lab.server.run(`conun job cancel ${id} --now --yes`);
    expect(await waiting.ended, waiting.log).to.equal(0);
    expect(waiting.out).to.match(/checked +passed; 1 result checked/);
    const { jobs } = JSON.parse(await shown(ada, "job list --all --output json"));
    expect(jobs.flatMap(({ name }) => name ?? [])).to.eql(["sleep"]);
    expect(await shown(bob, `job describe ${id}`)).to.match(/user +ada\n.*state +cancelled/s);

    await lab.server.run("conun network drain pc1");
    await pc2.end();
    expect(await shown(bob, "status")).to.match(/pc1 +draining .*\npc2 +off for .*\n\nno job is waiting or running/);
    expect(await shown(bob, "pool show lab")).to.match(/\(pc2\)\n +status +off \(stopped/);
    const ownStatus = async () => (await lab.computer("pc1").run("conun-worker status")).out;
    await until("its owner reads why", async () => /new work +none, because the administrator/.test(await ownStatus()));
  });
});
