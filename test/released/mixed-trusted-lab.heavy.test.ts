import { join } from "node:path";
import { expect } from "chai";
import { describeWithEngines } from "../../network-node/test/lib/network.ts";
import { type Computer, type Lab, startLab } from "../lib/lab.ts";
import { testImage } from "../lib/podman.ts";
import { start } from "../lib/process.ts";
import { until } from "../lib/until.ts";
import { buildOldRelease, checkoutOf, Machine } from "./lib/machine.ts";

const COMMIT = "3ef99048";

describeWithEngines(`a trusted lab with a worker and a client of ${COMMIT}`, function () {
  this.timeout(900_000);
  const opened = new AsyncDisposableStack();
  let lab: Lab;
  let laptop: Computer;
  let oldDesktop: Machine;
  let image: string;

  function oldMachine(name: string): Machine {
    const machine = new Machine(lab.computer(name).folder, opened);
    machine.release = checkoutOf(COMMIT);
    return machine;
  }

  before(async () => {
    await buildOldRelease(COMMIT);
    lab = opened.use(await startLab("conun network start lab --closed --trusted"));
    image = await testImage(join(lab.server.folder, "image"), ["sh", "cat", "head", "sleep"]);
    const invitation = await lab.invite("desktops --worker --machines 2");
    await lab.desktop("new", invitation, { env: { CONUN_WORK_CORES: "2" } });
    oldDesktop = oldMachine("old");
    Object.assign(oldDesktop.env, { CONUN_WORK_CORES: "2", CONUN_CONTAINERS_MEMORY_MIB: "16384" });
    await oldDesktop.serve("conun-worker join --containers --name old", invitation);
    await until("the old worker's profile", () => oldDesktop.service.log.includes("published the worker's profile"));
    laptop = await lab.user("student");
  });
  after(() => opened.disposeAsync());

  it("runs the old client's job on both workers", async () => {
    const user = oldMachine("colleague");
    expect(await user.start("conun login", await lab.invite("colleague")).ended).to.equal(0);
    const lines = [..."abcdefgh"];
    user.write("lines", lines.join("\n"));
    const { out, log } = await user.run(
      `conun job map --image ${image} --lines lines --out out --early --yes -- sh -c "sleep 8; cat"`,
    );
    expect(user.texts("out")).to.deep.equal(lines);
    expect(out + log).to.contain("on 2 workers");
  });

  for (const privacy of ["public", "private"]) {
    it(`runs each direct task of a ${privacy} stream of containers once, with its log and its files`, async () => {
      const { folder, env } = laptop;
      const script = start("test/released/lib/container-stream.ts", [image, privacy], { name: privacy, folder, env });
      opened.defer(async () => void (await script.end()));
      expect(await script.ended, script.log).to.equal(0);
      expect(JSON.parse(script.out)).to.deep.equal({
        direct: 12,
        unrecorded: 0,
        failure: [3, "broken\n"],
        largeBytes: 12_000_000,
        lines: ["after", "before", "broken"],
        warnings: [],
      });
    });
  }
});
