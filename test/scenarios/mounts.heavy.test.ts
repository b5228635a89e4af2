// Data in place, in a lab with two desktops. Needs Podman, and access to conda-forge.
import { mkdirSync, readFileSync, renameSync, truncateSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect } from "chai";
import { type Computer, type Lab, startLab } from "../lib/lab.ts";
import { testImage } from "../lib/podman.ts";
import type { Program } from "../lib/process.ts";
import { until } from "../lib/until.ts";

const MAP = "conun job map sheets/samples.csv --env environment.yml --yes";
const SEARCH = "-- grep -f /mnt/genomes/ref.fa {reads1} {reads2}";

describe("a lab with a share", function () {
  this.timeout(900_000);
  let lab: Lab;
  let user: Computer;
  let invitation: string;
  let near: Program;
  let far: Program;
  let image: string;

  const write = (computer, name, text) => {
    const path = join(lab.computer(computer).folder, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
    return path;
  };
  const read = (name) => readFileSync(join(user.folder, name), "utf8");

  before(async () => {
    lab = await startLab();
    invitation = await lab.invite("desktops --worker --machines 2");
    write("near", "share/ref.fa", "AC\n");
    const line = "conun-worker join --containers --name near --mount genomes=share";
    near = await lab.desktop("near", invitation, { line });
    far = await lab.desktop("far", invitation);
    user = await lab.user("student");
    image = await testImage(join(user.folder, "image"));
    write("student", "environment.yml", "dependencies: []\n");
    write("student", "sheets/samples.csv", "sample,reads1,reads2\na,r/a_1.fq,r/a_2.fq\nb,r/b_1.fq,r/b_2.fq\n");
    for (const name of ["a_1", "a_2", "b_1", "b_2"]) write("student", `sheets/r/${name}.fq`, `AC ${name}\nGT\n`);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  it("runs a table's files against the share, only on the desktop that has it", async () => {
    expect((await user.run("conun status")).out).to.match(/^near .*genomes/m);
    expect((await user.run("conun pool show lab")).out).to.match(/mounts +genomes/);
    const { log } = await user.run(`${MAP} --out found ${SEARCH}`);
    expect(read("found/1.out")).to.equal("/in/b_1.fq:AC b_1\n/in/b_2.fq:AC b_2\n");
    expect(far.log).to.not.include("container image");
    const [jobId] = /(?<=^job )0x[0-9a-f]{8}/m.exec(log);
    const retry = `conun job retry ${jobId} --failed --env environment.yml --yes -- cat`;
    expect(await user.refused(retry)).to.include("cannot fill in placeholders");
  });

  it("keeps the files and the mount of a private job in a retry with another command", async () => {
    write("student", "tasks.jsonl", '{"args":[],"files":{"x":"sheets/r/a_1.fq"}}');
    const log = await user.refused(
      `conun job map tasks.jsonl --image ${image} --mount genomes --private --out kept --yes -- cat /no`,
    );
    const [jobId] = /(?<=^job )0x[0-9a-f]{8}/m.exec(log);
    await user.run(`conun job retry ${jobId} --failed --image ${image} --yes -- cat /mnt/genomes/ref.fa /in/x`);
    expect(read("kept/0.out")).to.equal("AC\nAC a_1\nGT\n");
  });

  it("takes an input above 256 MiB as standard input or as a file", async () => {
    truncateSync(write("student", "large/zeros", ""), 270e6);
    const options = `--image ${image} --check 0 --mount genomes --yes`;
    await user.run(`conun job map large ${options} --out sizes -- wc -c`);
    expect(read("sizes/zeros")).to.equal("270000000\n");
    const { out } = await user.run(`conun job run --input large/zeros ${options} --placeholders -- wc -c {}`);
    expect(out).to.equal("270000000 /in/zeros\n");
  });

  it("refuses jobs while the share is away", async () => {
    const share = join(lab.computer("near").folder, "share");
    const published = () => near.log.split("published the worker's profile").length;
    const move = async (from, to) => {
      const before = published();
      renameSync(from, to);
      await until("the profile changes", () => published() > before);
    };
    await move(share, `${share}-away`);
    expect(await user.refused(`${MAP} ${SEARCH}`)).to.include("2 machines have no mount genomes");
    await move(`${share}-away`, share);
  });

  it("reports copies that differ, and does not let the user's machine decide between them", async () => {
    await far.end();
    write("far", "genomes/ref.fa", "GT\n");
    await lab.computer("far").run("conun-worker containers mount genomes");
    await lab.desktop("far", invitation);
    const log = await user.refused(
      `conun job run --image ${image} --mount genomes --check 1 --yes -- cat /mnt/genomes/ref.fa`,
    );
    expect(log).to.include("RESULTS_UNVERIFIED");
  });
});
