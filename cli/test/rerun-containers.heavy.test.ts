import { randomBytes } from "node:crypto";
import { mkdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "chai";
import { type Computer, type Lab, startLab } from "../../test/lib/lab.ts";
import { testImage } from "../../test/lib/podman.ts";

describe("a container map that is repeated into its results folder", function () {
  this.timeout(900_000);
  let lab: Lab;
  let user: Computer;
  let image: string;
  const path = (...parts) => join(user.folder, ...parts);
  const read = (name) => readFile(path(name), "utf8");
  const line = (options, script) => [
    ...`conun job map --image ${image} --yes --output json ${options} -- sh -c`.split(" "),
    script,
  ];
  const map = async (...args) => JSON.parse((await user.run(line(...args))).out);

  before(async () => {
    lab = await startLab();
    user = await lab.user("student");
    await mkdir(path("share"));
    await writeFile(path("share/data"), "");
    const joining = `conun-worker join --containers --name desktop --mount share=${path("share")}`;
    await lab.desktop("desktop", await lab.invite("desktops --worker --machines 1"), { line: joining });
    image = await testImage(path("image"), ["sh", "cat"]);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  it("follows the files that a private table names, and keeps large results in place", async () => {
    const large = randomBytes(11 * 2 ** 20);
    await writeFile(path("large.fq"), large);
    await writeFile(path("small.fq"), "old");
    await writeFile(path("table.csv"), "id,reads\npatient-a,large.fq\npatient-b,small.fq\n");
    const command = ["table.csv --placeholders --private --out out", "cat {reads} > /out/copy; echo {id}"];
    await map(...command);
    const { ino } = await stat(path("out/0.out/copy"));

    await writeFile(path("small.fq"), "new");
    await writeFile(path("table.csv"), "id,reads\npatient-b,small.fq\npatient-a,large.fq\n");
    for (const task of [0, 1]) await writeFile(path(`out/${task}.out/notes`), "mine");
    expect(await user.refused(line(...command))).to.include("edited or added: out/1.out/notes.");
    await rm(path("out/1.out/notes"));
    expect(await map(...command)).to.include({ tasks: 2, written: 2, reused: 1 });
    expect([await read("out/0.out/copy"), await read("out/1.out/notes")]).to.eql(["new", "mine"]);
    expect((await stat(path("out/1.out/copy"))).ino).to.equal(ino);
    expect(large.equals(await readFile(path("out/1.out/copy")))).to.equal(true);
    const record = await read("out/.conun-results/record.jsonl");
    // Job ids and the roots of batches are on the chain anyway.
    expect(record.replaceAll(/"(id|root)":"\w+"/g, "")).not.to.match(/patient|[0-9a-f]{64}/);

    await rm(path("out/1.out/notes"));
    await writeFile(path("table.csv"), "id,reads\npatient-b,small.fq\n");
    expect(await map(...command)).to.include({ posted: false, reused: 1 });
  });

  it("repeats a pipeline that has read a mount only on request", async () => {
    const step = `[[step]]\nimage = '${image}'\nmount = "share"\ncommand = ["cat", "/mnt/share/data"]\n`;
    await writeFile(path("pipeline.toml"), `lines = "line"\nout = "piped"\n${step}`);
    await writeFile(path("line"), "1\n");
    await writeFile(path("share/data"), "first");
    const command = "conun pipeline run pipeline.toml --check 0 --yes";
    await user.run(command);
    await writeFile(path("share/data"), "second");
    expect(await user.refused(command)).to.include("its mounted data may have changed");
    await user.run(`${command} --reuse-mounted`);
    expect(await read("piped/0.out")).to.equal("first");
  });

  it("reuses what was read from a mount only on request", async () => {
    const options = "--lines one --mount share --check 0 --out mounted";
    const script = "cat /mnt/share/data";
    await writeFile(path("one"), "1");
    for (const text of ["old", "new"]) {
      await writeFile(path("share/data"), text);
      expect(await map(options, script)).to.include({ reused: 0 });
      expect(await read("mounted/0.out")).to.equal(text);
    }
    expect(await map(`${options} --reuse-mounted`, script)).to.include({ posted: false, reused: 1 });
    expect(await map(`${options} --reuse-mounted --dry-run`, `${script}; echo`)).to.include({ reused: 0 });
  });
});
