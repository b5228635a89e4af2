import { expect } from "chai";
import { onContainerNetwork } from "./lib/containers.ts";

describe("private container jobs", function () {
  this.timeout(600_000);
  const { conun, read, folderOf, path, image } = onContainerNetwork(0);

  it("runs a private Python script with a package and files from its header, and joins the results", async () => {
    const script = [
      ...["# /// script", '# dependencies = ["idna==3.10"]', "# [tool.conun]", '# files = "model"', "# ///"],
      "import idna, json, sys",
      'print(json.dumps({"host": idna.encode(sys.stdin.read()).decode() + open("/data/suffix").read()}))',
    ];
    await folderOf("app/model", { suffix: ".example" });
    await folderOf("app", { "hosts.py": script.join("\n") });
    const names = await folderOf("names", { a: "bücher", b: "plain" });
    const options = ["--pool", "lab", "--native", "--private", "--join", path("hosts.csv"), "--out", path("hosts")];
    const { code, stdout, stderr } = await conun("job", "map", path("app/hosts.py"), names, ...options, "--yes");
    expect(code, stderr).to.equal(0);
    expect(await read("hosts.csv")).to.equal(
      "\uFEFFinput,host,status\na,xn--bcher-kva.example,ok\nb,plain.example,ok\n",
    );
    expect(stderr).to.match(/guarantee +Trust in the pool.*\ndata +Private/);
    expect(stderr).not.to.include("quorum");
    expect(stdout, stdout + stderr).to.match(
      /guarantee +trust in pool 1; private\nchecked +passed; [12] results? checked/,
    );
  });

  it("retries a task with a higher disk limit, without the image being given again", async () => {
    const inputs = await folderOf("disk", { only: "" });
    const command = ["sh", "-c", "dd if=/dev/zero of=/tmp/fill bs=1M count=8 && echo written"];
    const options = ["--pool", "lab", "--private", "--disk", "2", "--out", path("written"), "--output", "json"];
    const usual = ["--seconds", "60", "--check", "0", "--yes"];
    const first = await conun("job", "map", "--image", image(), ...options, ...usual, inputs, "--", ...command);
    const { jobId, failed } = JSON.parse(first.stdout || expect.fail(first.stderr));
    expect(failed.map(({ trap }) => trap)).to.eql(["diskLimit"]);

    const again = await conun("job", "retry", jobId, "--failed", "--disk", "32", ...usual);
    expect(again.code, again.stderr).to.equal(0);
    expect(await read("written", "only")).to.equal("written\n");
  });
});
