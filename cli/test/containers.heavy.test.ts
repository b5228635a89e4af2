// A local network whose workers run real containers. Needs Podman and micromamba.
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { expect } from "chai";
import { testImage } from "../../test/lib/podman.ts";
import { type DevNetwork, endOf, startDev } from "./lib/network.ts";

describe("container jobs", function () {
  this.timeout(600_000);
  let network: DevNetwork;
  let image: string;
  const conun = (...args: string[]) => endOf(network.start("src/main.ts", args));
  const read = (...parts: string[]) => readFile(network.path(...parts), "utf8");
  const folderOf = async (name: string, files: Record<string, string>) => {
    await mkdir(network.path(name), { recursive: true });
    for (const [file, text] of Object.entries(files)) await writeFile(network.path(name, file), text);
    return network.path(name);
  };

  const useNetwork = (forgers: number) => {
    before(async () => {
      network = await startDev(2, forgers, ["--containers"]);
      image = await testImage(network.path("image"));
    });
    after(() => network?.stop());
  };

  describe("in an honest pool", () => {
    useNetwork(0);

    it("has workers that offer containers as soon as the network has started", async () => {
      const { members } = JSON.parse((await conun("pool", "show", "lab", "--output", "json")).stdout);
      expect(members.map(({ workers }) => workers[0]?.containers?.threads)).to.eql([1, 1]);
    });

    it("runs a private Python script with a package and files from its header, and joins the results", async () => {
      const { path } = network;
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

    it("runs an image's command, lets a task over its limit fail alone, and retries it with a higher one", async () => {
      const { path } = network;
      const sizes = await folderOf("sizes", { large: "100M\n", small: "1M\n" });
      const command = [
        "sh",
        "-c",
        'read size; echo "filling $size" >&2; exec dd if=/dev/zero of=/dev/null bs=$size count=1',
      ];
      const options = ["--pool", "lab", "--memory", "48", "--check", "0", "--out", path("filled"), "--yes"];
      const first = await conun(
        "job",
        "map",
        "--image",
        image,
        ...options,
        "--output",
        "json",
        sizes,
        "--",
        ...command,
      );
      const { jobId, failed, written, guarantee } = JSON.parse(first.stdout || expect.fail(first.stderr));
      expect([first.code, written, guarantee.kind, guarantee.isPrivate]).to.eql([1, 2, "pool", false]);
      expect(failed.map(({ input, trap }) => [input, trap])).to.eql([["large", "memoryLimit"]]);
      expect(first.stderr).to.match(/filling 100M.*memory limit.*--memory/s);
      expect(await read("filled", ".stderr", "0.txt")).to.include("filling 100M");

      const again = await conun("job", "retry", jobId, "--failed", "--memory", "256", "--check", "0", "--yes");
      expect(again.code, again.stderr).to.equal(0);
      expect(again.stderr).not.to.include("running it locally");
      expect(await read("filled", "index.csv")).to.match(/\nlarge,large,0,.*,trust in pool 1; public\nsmall,small,0,/);
    });

    it("retries a task with a higher disk limit, without the image being given again", async () => {
      const { path } = network;
      const inputs = await folderOf("disk", { only: "" });
      const command = ["sh", "-c", "dd if=/dev/zero of=/tmp/fill bs=1M count=8 && echo written"];
      const options = ["--pool", "lab", "--private", "--disk", "2", "--out", path("written"), "--output", "json"];
      const usual = ["--seconds", "60", "--check", "0", "--yes"];
      const first = await conun("job", "map", "--image", image, ...options, ...usual, inputs, "--", ...command);
      const { jobId, failed } = JSON.parse(first.stdout || expect.fail(first.stderr));
      expect(failed.map(({ trap }) => trap)).to.eql(["diskLimit"]);

      const again = await conun("job", "retry", jobId, "--failed", "--disk", "32", ...usual);
      expect(again.code, again.stderr).to.equal(0);
      expect(await read("written", "only")).to.equal("written\n");
    });
  });

  describe("with a dishonest member", () => {
    useNetwork(1);

    it("names a member that returns garbage, and has the others redo its tasks", async () => {
      const { path, owners, forgers } = network;
      const succeed = async (...args: string[]) => {
        const ended = await conun(...args);
        expect(ended.code, ended.stderr).to.equal(0);
        return ended;
      };
      const words = await folderOf("words", { a: "alpha", b: "bravo" });
      const options = ["--pool", "lab", "--join", path("upper.csv"), "--no-wait", "--output", "json", "--yes"];
      await succeed("pool", "remove", "lab", ...owners, "--yes");
      const posted = await succeed("job", "map", "--image", image, ...options, words, "--", "tr", "a-z", "A-Z");
      const { jobId } = JSON.parse(posted.stdout);
      await succeed("job", "get", jobId, "--revealed", "--out", path("garbage"));
      expect(await read("garbage", "a")).to.equal("AL");
      await succeed("pool", "add", "lab", ...owners, "--yes");

      const { stderr } = await succeed("job", "get", jobId, "--out", path("upper"));
      expect([await read("upper", "a"), await read("upper", "b")]).to.eql(["ALPHA", "BRAVO"]);
      expect(await read("upper.csv")).to.equal("\uFEFFinput,result,status\na,ALPHA,ok\nb,BRAVO,ok\n");
      const [, removal = ""] = /`conun (pool remove .*?)`/.exec(stderr) ?? [];
      expect(removal.toLowerCase(), stderr).to.equal(`pool remove 1 ${forgers[0]?.toLowerCase()}`);
      await succeed(...removal.split(" "), "--yes");
    });
  });
});
