import { createServer } from "node:http";
import { inspect } from "node:util";
import { expect } from "chai";
import { picky } from "../../test/lib/programs.ts";
import { withoutCredentials } from "../src/credentials.ts";
import { post } from "../src/history/subgraph/post.ts";
import { SignerEndpoint } from "../src/node/signer/endpoint.ts";
import { HubClient } from "../src/pay/hub/client.ts";
import { askRelay } from "../src/pay/lists/claim.ts";
import { loadProgram } from "../src/requester/plan/program.ts";
import { RpcPool } from "../src/rpc/pool.ts";
import { httpStorage } from "../src/storage/http/http-storage.ts";

describe("a URL with a user name and password", () => {
  let heard: string[];
  const [own, other] = ["own", "other"].map((who) =>
    createServer(({ url, headers }, response) => {
      heard.push(`${who} ${url} ${atob(headers.authorization?.slice(6) ?? "")}`);
      if (url === "/moved.wasm") response.writeHead(302, { location: `http://${hostOf(other)}/` }).end();
      else if (url === "/") response.end(picky);
      else response.writeHead(401).end();
    }),
  );
  const hostOf = (server) => `127.0.0.1:${server.address().port}`;
  const at = (path, password = "hunter%402") => `http://kim:${password}@${hostOf(own)}${path}`;
  const failureOf = async (run) => {
    const error = await Promise.resolve()
      .then(run)
      .then(
        () => undefined,
        (thrown) => thrown,
      );
    expect(error).to.be.instanceOf(Error);
    return inspect(error, { depth: 9 });
  };

  before(async () => {
    for (const server of [own, other]) await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  });
  beforeEach(() => {
    heard = [];
  });
  after(() => {
    for (const server of [own, other]) server.close();
  });

  it("loses only its credentials for display", () => {
    expect(withoutCredentials("wss://kim:a@b@rpc.example/v1?k=@")).to.equal("wss://rpc.example/v1?k=@");
    expect(withoutCredentials("https://kim:a/b#c@rpc.example/v1")).to.equal("https://rpc.example/v1");
    for (const same of ["https://cdn.example:8443/pkg@1.0/a.wasm", "node_modules/@scope/a.wasm"]) {
      expect(withoutCredentials(same)).to.equal(same);
    }
  });

  it("loads a program, and keeps them from its name and from other origins", async () => {
    expect((await loadProgram(at(""), undefined)).name).to.equal(hostOf(own));
    expect((await loadProgram(new URL(at("/moved.wasm")), undefined)).name).to.equal("moved.wasm");
    expect(heard).to.deep.equal(["own / kim:hunter@2", "own /moved.wasm kim:hunter@2", "other / "]);
  });

  const clients = {
    program: (url) => loadProgram(url, undefined),
    subgraph: (url) => post({ url, seconds: 20, signal: undefined }, "{}", {}),
    signer: (url) => new SignerEndpoint(url).knows("eth_sign"),
    RPC: async (url) => {
      const pool = new RpcPool([url], { rounds: 1 });
      await pool.ask({ jsonrpc: "2.0", id: 1, method: "eth_chainId", params: [] }).finally(() => pool.close());
    },
  };
  for (const [name, ask] of Object.entries(clients)) {
    it(`authenticates ${name} requests, and shows the password in no error`, async () => {
      expect(await failureOf(() => ask(at("/denied")))).not.to.include("hunter");
      expect(heard).to.include("own /denied kim:hunter@2");
      expect(await failureOf(() => ask(at("/denied", "hunter/2")))).not.to.include("hunter");
    });
  }

  it("is refused for storage and payment hubs, whose URLs are published, without showing the password", async () => {
    const url = at("");
    for (const open of [() => httpStorage({ url }), () => new HubClient({ hub: url }), () => askRelay(url, "0x", {})]) {
      expect(await failureOf(open))
        .to.include("cannot have a user name, password")
        .and.not.include("hunter");
    }
  });
});
