// The container examples need Podman, micromamba, ffmpeg, and access to conda-forge, PyPI and Hugging Face.
import { execFileSync } from "node:child_process";
import { expect } from "chai";
import { type DevNetwork, endOf, startDev } from "../../../cli/test/lib/network.ts";

export const run = (command: string, args: string[], input: string | Buffer = "", env = {}): Buffer =>
  execFileSync(command, args, { input, env: { ...process.env, ...env }, maxBuffer: 2 ** 28, stdio: "pipe" });

export const ffmpeg = (options: string, input?: Buffer) => run("ffmpeg", options.split(" "), input);

/** A local network with two container workers, for the enclosing suite. */
export function useContainerNetwork() {
  let network: DevNetwork;
  const path = (...parts: string[]) => network.path(...parts);
  const map = async (...args: string[]) => {
    const ended = await endOf(network.start("src/main.ts", ["job", "map", "--pool", "lab", "--yes", ...args]));
    expect(ended.code, ended.stderr).to.equal(0);
    expect(ended.stdout, ended.stderr).to.match(/^checked +(passed|unchecked)/m);
  };

  before(async () => {
    network = await startDev(2, 0, ["--containers"]);
  });
  after(() => network?.stop());

  return { path, map };
}
