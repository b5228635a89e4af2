// Follows docs/operate/upgrade.md with a lab that the previous release has set up, while one of its jobs is running.
import { globSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { describeWithEngines, membersHere } from "../../network-node/test/lib/network.ts";
import { ROOT } from "../../scripts/lib/workspace.ts";
import { blocksOf } from "../lib/documents.ts";
import { testImage } from "../lib/podman.ts";
import { until } from "../lib/until.ts";
import { buildLastRelease, LAST_RELEASE, Machine, PATIENCE_SECONDS } from "./lib/machine.ts";

const STEPS = blocksOf("docs/operate/upgrade.md").map(({ code }) => code.replace(/ +#.*/g, "").trim().split("\n"));
const [BACK_UP, [START_VALIDATOR, STATUS], [START_WORKER, DOCTOR], [GET]] = STEPS;
const eventually = (what, ask) => until(what, ask, { seconds: PATIENCE_SECONDS });
/** The task `slow` ends only when it is started again with its checkpoint. */
const TASK = `read word; [ $word != slow ] || cat /checkpoint/saved || { echo resumed > /checkpoint/saved; sleep 9000; }; echo $word`;
const mapInto = (out, lines) => `conun job map --image image --lines ${lines} --out ${out} --yes -- sh -c '${TASK}'`;

describeWithEngines(`a running lab of ${LAST_RELEASE} that is upgraded by the manual`, function () {
  this.timeout(900_000);
  this.bail(true);
  const opened = new AsyncDisposableStack();
  let folder: string;
  let validator: Machine;
  let desktop: Machine;
  let laptop: Machine;
  let jobId: string;

  const oldMachine = (path) => new Machine(join(folder, path), opened);

  before(async () => {
    await buildLastRelease();
    folder = mkdtempSync(join(tmpdir(), "conun-upgrade-lab-"));
    opened.defer(() => rmSync(folder, { recursive: true, force: true }));
    const [{ port }] = await membersHere(1);
    const server = oldMachine("server");
    await server.serve(`conun network start lab --closed --host 127.0.0.1 --port ${port} --no-index`);
    validator = Object.assign(oldMachine("server/lab/server"), { service: server.service });
    validator.env.HOME = server.folder;
    const invite = async (args) => (await server.json(`conun network invite ${args}`)).invitation;

    desktop = oldMachine("desktop");
    Object.assign(desktop.env, {
      CONUN_STATE_DIR: join(desktop.folder, "state"),
      CONUN_WORK_CORES: "2",
      CONUN_CONTAINERS_MEMORY_MIB: "16384",
      // Sharing would listen on all interfaces.
      CONUN_STORAGE_SHARE: "false",
    });
    await desktop.serve("conun-worker join --containers --name pc1", await invite("desktops --worker --machines 10"));
    await eventually("the worker's profile", () => desktop.service.log.includes("published the worker's profile"));
    laptop = oldMachine("laptop");
    expect(await laptop.start("conun login", await invite("student")).ended).to.equal(0);
    await testImage(join(laptop.folder, "image"), ["sh", "cat", "sleep"]);
  });
  after(() => opened.disposeAsync());

  it("has a job with a running task", async () => {
    laptop.write("words", "one\nslow\nthree\n");
    const command = laptop.start(mapInto("first", "words"));
    jobId = await eventually("the job's id", () => /^job (0x\w+)$/m.exec(command.log)?.[1]);
    await eventually("the checkpoint", () => globSync("state/**/saved", { cwd: desktop.folder }).length > 0);
    await command.end("SIGINT");
  });

  it("refuses the backup of the running server, and names it as the one to upgrade", async () => {
    const upgraded = Object.assign(oldMachine("server/lab/server"), { release: ROOT });
    Object.assign(upgraded.env, validator.env);
    const backup = upgraded.start(BACK_UP[0]);
    expect(await backup.ended).to.not.equal(0);
    expect(backup.log).to.include("Upgrade CONUN on the running validator");
  });

  it("tells the laptop to upgrade once the server is upgraded", async () => {
    await desktop.service.end();
    await validator.service.end();
    for (const line of BACK_UP) await validator.run(line);
    validator.release = ROOT;
    await validator.serve(`${START_VALIDATOR} --no-index`);
    await eventually("no alert", async () => (await validator.start(STATUS).ended) === 0);
    laptop.write("early", "zero\n");
    const refused = laptop.start(mapInto("refused", "early"));
    expect(await refused.ended).to.not.equal(0);
    expect(refused.log).to.include("Upgrade CONUN on this machine");
  });

  it("finishes the running job after the upgrade of the desktop and the laptop", async () => {
    for (const machine of [desktop, laptop]) machine.release = ROOT;
    await desktop.serve(START_WORKER);
    await desktop.run(DOCTOR);
    await laptop.run(GET.replace("JOB", jobId));
    expect(laptop.texts("results")).to.deep.equal(["one", "resumed\nslow", "three"]);
  });

  it("runs a new job with the saved login, on the desktop that had joined", async () => {
    laptop.write("more", "four\nfive\n");
    await laptop.run(mapInto("second", "more"));
    expect(laptop.texts("second")).to.deep.equal(["four", "five"]);
  });
});
