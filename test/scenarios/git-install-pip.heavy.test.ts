import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { useGitInstall } from "../lib/git-install.ts";

describe("an install from the git address, in an empty folder, with the user's Node", function () {
  this.timeout(1_200_000);
  const { address, path, command, startNetwork } = useGitInstall();

  it("by pip gives both commands, and conun.map finds its own without the PATH", async () => {
    const bin = path("venv/bin");
    await command("python3", "-m", "venv", "venv");
    await command(join(bin, "pip"), "install", `${address()}#subdirectory=python`);
    await startNetwork(bin);
    writeFileSync(path("squares.py"), "import conun\nprint(list(conun.map(lambda n: n * n, [3, 4])))\n");
    expect(await command(join(bin, "python"), "squares.py")).to.equal("[9, 16]\n");
  });
});
