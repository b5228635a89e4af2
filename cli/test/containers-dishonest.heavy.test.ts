import { expect } from "chai";
import { onContainerNetwork } from "./lib/containers.ts";

describe("container jobs with a dishonest member", function () {
  this.timeout(600_000);
  const { conun, read, folderOf, path, image, network } = onContainerNetwork(1);

  it("names a member that returns garbage, and has the others redo its tasks", async () => {
    const { owners, forgers } = network();
    const succeed = async (...args: string[]) => {
      const ended = await conun(...args);
      expect(ended.code, ended.stderr).to.equal(0);
      return ended;
    };
    const words = await folderOf("words", { a: "alpha", b: "bravo" });
    const options = ["--pool", "lab", "--join", path("upper.csv"), "--no-wait", "--output", "json", "--yes"];
    await succeed("pool", "remove", "lab", ...owners, "--yes");
    const posted = await succeed("job", "map", "--image", image(), ...options, words, "--", "tr", "a-z", "A-Z");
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
