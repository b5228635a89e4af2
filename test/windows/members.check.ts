// A Windows PC in a lab and in a private fleet, whose servers run on Linux.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { at } from "../../scripts/lib/workspace.ts";
import { freePorts } from "../../subgraph/node/ports.ts";
import { describeDisputes, forProofs, postProvable } from "../lib/dispute/stage.ts";
import { startLab } from "../lib/lab.ts";
import { mixed, mixerInput, readMixed } from "../lib/programs.ts";
import { until } from "../lib/until.ts";
import { openPage } from "./lib/page.ts";
import { startPc } from "./lib/pc.ts";
import { DOWNLOAD } from "./lib/release.ts";

describe("a Windows desktop in a lab", function () {
  this.timeout(400_000);

  for (const options of ["--closed", "--closed --trusted"]) {
    it(`joins a lab with ${options} on the launcher's page, and computes a job`, async () => {
      await using opened = new AsyncDisposableStack();
      const starting = [startPc(), startLab(`conun network start lab ${options}`)];
      const [wine, lab] = await Promise.all(starting.map(async (one) => opened.use(await one)));
      const [invitation, laptop] = await Promise.all([lab.invite("desktops --machines 1"), lab.user("alice")]);
      await using page = await openPage(wine, `cmd /c ""${DOWNLOAD}\\Start.cmd""`);
      await page.act({ act: "join", line: invitation, withMachine: true });
      await page.act({ act: "computeNow", on: true });
      const job = await laptop.run(`conun job run ${at("examples/primes/primes.wasm")} --input - --yes`, {
        input: "1000",
      });
      expect(job.out).to.equal("168\n");
      await page.act({ act: "stop" });
      expect((await page.view()).step).to.include({ name: "run", running: false });
    });
  }
});

describeDisputes(
  "a Windows node of a private fleet",
  (stage) => {
    it("computes its coordinator's tasks", async () => {
      const { market } = stage();
      await using wine = await startPc();
      const groups = join(market.folder, "fleet.toml");
      writeFileSync(groups, '[groups.default]\nmode = "always"\n');
      const fleet = ["enabled = true", `file = '${groups}'`, 'host = "127.0.0.1"', `port = ${(await freePorts(0))[0]}`];
      const [coordinator] = await market.staff(forProofs("coordinator", { config: { fleet } }));
      const [code] = /conun:\/\/\S+/.exec((await coordinator.run("fleet", "--code")).out);
      const node = wine.start(["cmd", "/c", `echo ${code} | conun-worker join --name pc-7`], { cwd: DOWNLOAD });
      const context = () => node.log + coordinator.log;
      await until("the node is ready", () => node.log.includes("It is accepting tasks."), { context });

      const values = [1, 2, 3, 4, 5, 6];
      const job = await postProvable(
        stage(),
        values.map((value) => mixerInput(100_000, value)),
      );
      const results = await until("the results", () => job.resultsOf(0n), { context });
      expect(results.map(({ output }) => readMixed(output))).to.deep.equal(
        values.map((value) => mixed(100_000, value)),
      );
      const hasComputed = async () => {
        const { seats } = JSON.parse((await coordinator.run("fleet", "--output", "json")).out);
        return seats.find(({ name }) => name === "pc-7").tasks > 0;
      };
      await until("the coordinator counts the node's tasks", hasComputed, { seconds: 30, context });
    });
  },
  true,
);
