// What a restore does to access and to running commands. lab.heavy.test.ts has the plain case.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { describeWithEngines } from "../../network-node/test/lib/network.ts";
import { startLab } from "../lib/lab.ts";
import { backUp, restoreOnEmptyDisk } from "../lib/lab-backup.ts";
import { testImage } from "../lib/podman.ts";
import { postedBy, startDesktop, startPython } from "../lib/snakemake.ts";
import { describeSnakemake } from "../lib/snakemake-workspace.ts";
import { until } from "../lib/until.ts";

const START = "conun network start lab --closed --trusted";
const PYTHON_MAP = "import conun; print(list(conun.map(abs, [-7], native=True)))";

describeSnakemake(
  "a lab that is restored from its backup",
  ["pc1"],
  (newWorkspace) => {
    it("lets in whom its administrator confirms, ends the commands of lost jobs, and reuses their results", async () => {
      const { lab, laptop, folder, start } = newWorkspace();
      const image = await testImage(lab.computer("image").folder);
      const desktop = lab.computer("pc1");
      const read = (name) => readFileSync(join(laptop.folder, name), "utf8").trim();
      const map = (lines, out, script) => {
        writeFileSync(join(laptop.folder, `${out}.txt`), lines);
        return [...`conun job map --lines ${out}.txt --out ${out} --image ${image} --`.split(" "), "sh", "-c", script];
      };
      const [leaver, careless] = [await lab.user("leaver"), await lab.user("careless")];
      const first = await laptop.run(map("meow\n", "first", "cat"));
      const firstJob = /job (0x[\da-f]{8})/.exec(first.log)[1];

      await backUp(lab);
      await until("the server is back", async () => (await laptop.start("conun status").ended) === 0);
      await lab.server.run("conun network revoke leaver");
      const sweep = map("0\n1\n20\n", "sweep", "read n; sleep $n; echo $n");
      const command = laptop.start(sweep);
      const hasTwo = () => [0, 1].every((task) => existsSync(join(laptop.folder, `sweep/${task}.out`)));
      await until("two results have arrived", hasTwo, { context: () => command.log });
      await desktop.run("conun-worker pause");
      await using running = new AsyncDisposableStack();
      const python = await startPython(laptop, folder, ["-c", PYTHON_MAP]);
      const snakemake = await start(`
      rule greet:
        output: "greeting"
        shell: "echo hello > {output}"`);
      for (const program of [python, snakemake]) running.defer(async () => void (await program.end("SIGINT")));
      const jobs = async () => (await laptop.run("conun job list")).out.match(/^0x/gm).length;
      const arePosted = async () => postedBy(snakemake).length > 0 && (await jobs()) === 4;
      await until("both have posted", arePosted, { seconds: 400, context: () => python.log + snakemake.log });

      const { server, admit } = await restoreOnEmptyDisk(lab);
      expect(await leaver.refused("conun job list")).to.contain("conun network admit");
      const why = async () => (await desktop.run("conun-worker why")).out;
      await until("the desktop knows why it waits", async () => (await why()).includes("conun network admit"));
      const reasons = await why();
      expect(reasons, reasons).not.to.contain("does not answer");
      expect(await server.refused(admit))
        .to.match(/users +admin, student, leaver, careless\nmachines +pc1\n/)
        .and.contain("CONFIRMATION_MISSING");
      expect(await server.refused(`${admit} --except laever --yes`)).to.contain('named "laever"');
      await server.run("conun network invite careless --replace");
      await server.run("conun network invite admin --replace");
      await server.run(`${admit} --except leaver --yes`);
      for (const user of [leaver, careless]) expect(await user.refused("conun job list")).to.contain("was revoked");

      for (const program of [command, python, snakemake]) {
        expect(await program.ended, program.log).not.to.equal(0);
        expect(program.log)
          .to.contain("restored from a backup")
          .and.not.match(/still running|keeps running|still be open|To stop the job/);
      }
      await desktop.run("conun-worker resume");
      const again = await laptop.run(sweep);
      expect(again.log).to.contain("reusing 2 of 3 results");
      expect([0, 1, 2].map((task) => read(`sweep/${task}.out`))).to.deep.equal(["0", "1", "20"]);
      await laptop.run(`conun job get ${firstJob} --out fetched`);
      expect(read("fetched/0.out").trim()).to.equal("meow");
    });
  },
  START,
);

describeWithEngines("a job that runs during a lab's backup", function () {
  this.timeout(900_000);

  it("goes on, and its command gets all results from the restored server", async () => {
    await using lab = await startLab(START);
    await startDesktop(lab, "pc1");
    const laptop = await lab.user("student");
    const image = await testImage(lab.computer("image").folder);
    const words = `conun job map --lines - --out out --image ${image} --`.split(" ");
    const command = laptop.start([...words, "sh", "-c", "read n; sleep $n; echo $n"], { input: "0\n25\n60\n" });
    const resultOf = (task) => join(laptop.folder, `out/${task}.out`);
    const arrival = (task) => until(`result ${task}`, () => existsSync(resultOf(task)), { context: () => command.log });
    await arrival(0);
    await backUp(lab);
    await arrival(1);
    const { server, admit } = await restoreOnEmptyDisk(lab);
    await server.run(`${admit} --yes`);
    expect(await command.ended, command.log).to.equal(0);
    expect([0, 1, 2].map((task) => readFileSync(resultOf(task), "utf8"))).to.deep.equal(["0\n", "25\n", "60\n"]);
  });
});
