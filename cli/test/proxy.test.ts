import { spawn } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { expect } from "chai";
import { at } from "../../scripts/lib/workspace.ts";
import { scriptOf } from "../../test/lib/command.ts";
import { startProxy, type TestProxy, withoutNetworkSettings } from "../../test/lib/http-proxy.ts";
import { type DevNetwork, endOf, startDev } from "./lib/network.ts";

/** Each transport has a host name of its own, so that the proxy's record shows which ones used it. */
const SDK_USER = `
import { Conun } from "@conun/sdk/node";
import { JsonRpcProvider } from "ethers";
import { HeadLine } from "../worker-node/src/chain/head-line.ts";

const { port } = new URL(process.argv[1]);
const conun = await Conun.connect({ network: "local", rpc: "ws://socket.test:" + port });
const provider = new JsonRpcProvider("http://ethers.test:" + port);
const alive = setInterval(() => undefined, 1000);
await new Promise((resolve) => new HeadLine("ws://heads.test:" + port, false, resolve));
const direct = await new JsonRpcProvider(process.argv[1]).getNetwork();
console.log(conun.client.chainId, Number((await provider.getNetwork()).chainId), Number(direct.chainId));
console.log(process.env.NO_PROXY);
clearInterval(alive);
await conun.close();
`;

describe("behind a proxy", function () {
  this.timeout(60_000);
  let network: DevNetwork;
  let proxy: TestProxy;

  const named = (url: string, name: string) => url.replace("127.0.0.1", `${name}.test`);
  const hostsSeen = () =>
    [...new Set(proxy.seen.splice(0).map((line) => line.replace(/^(?!CONNECT)\w+ |:\d+$/g, "")))].sort();
  const node = (args: string[], proxyUrl = proxy.url) => {
    const places = { CONUN_CONFIG_DIR: network.path("config"), CONUN_DATA_DIR: network.path("data") };
    const env = { ...withoutNetworkSettings(), ...places, HTTP_PROXY: proxyUrl };
    return endOf(spawn(process.execPath, ["--conditions=conun-source", ...args], { env, cwd: at("cli") }));
  };
  const runJob = (proxyUrl?: string) => {
    const where = ["--rpc", named(network.rpc, "chain"), "--storage", named(network.storage, "storage")];
    const job = ["job", "run", at("examples/primes/primes.wasm"), "--input", network.path("input"), "--yes"];
    return node([scriptOf("cli/src/main.ts"), ...job, ...where], proxyUrl);
  };

  before(async () => {
    [network, proxy] = await Promise.all([startDev(1), startProxy()]);
    await writeFile(network.path("input"), "100");
  });
  after(async () => {
    proxy.stop();
    await network.stop();
  });

  it("conun runs a job with a chain and a storage service that only the proxy can reach", async () => {
    const { stdout, stderr } = await runJob();
    expect(stdout, stderr).to.equal("25\n");
    expect(hostsSeen()).to.deep.equal(["chain.test", "storage.test"]);
  });

  it("conun says that the proxy rejects its password, without showing it", async () => {
    const { code, stderr } = await runJob(proxy.url.replace("student", "other"));
    expect(code).to.not.equal(0);
    expect(stderr).to.include("needs a valid user name and password").and.not.include("secret");
  });

  it("the SDK's WebSocket, ethers and a worker's block subscription use it, and loopback does not", async () => {
    const { stdout, stderr } = await node(["--input-type=module", "--eval", SDK_USER, network.rpc]);
    expect(stdout, stderr).to.equal("31337 31337 31337\nlocalhost,127.0.0.1,::1\n");
    expect(hostsSeen()).to.deep.equal(["CONNECT heads.test", "CONNECT socket.test", "ethers.test"]);
  });
});
