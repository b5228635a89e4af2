import { expect } from "chai";
import "../lib/podman.ts";
import { installedPython } from "../lib/python.ts";

describe("a native map that declares no packages", function () {
  this.timeout(900_000);
  const python = installedPython(["--containers"]);

  it("runs the guide's example with the installed numpy, and prints its version", async () => {
    const [{ stdout, stderr }] = await python.examples("python native");
    expect(stdout).to.equal("[2.0, 3.0]\n");
    expect(stderr).to.match(/^conun: packages, as installed here: numpy \d[\d.]+$/m);
    expect(stderr).to.not.include("results may differ");
  });

  it("runs the guide's example with a large file", async () => {
    const [{ stdout }] = await python.examples("python files");
    expect(stdout).to.equal("[3000000]\n");
  });

  it("runs the guide's example that writes files", async () => {
    const [{ stdout }] = await python.examples("python written");
    expect(stdout).to.equal("16\n");
  });

  it("runs the guide's example with an initializer and returned models", async () => {
    const [{ stdout }] = await python.examples("python models");
    expect(stdout).to.equal("[6, 38, 100]\n");
  });
});
