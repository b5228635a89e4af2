import { once } from "node:events";
import { type AddressInfo, createServer, type Server } from "node:net";
import { exitCode } from "@conun/sdk";
import { expect } from "chai";
import { conun, temporaryFolder } from "./lib/cli.ts";

describe("ports that somebody else has", () => {
  const folder = temporaryFolder();
  let server: Server;
  let port = 0;

  before(async () => {
    server = createServer().listen(0, "127.0.0.1");
    await once(server, "listening");
    port = (server.address() as AddressInfo).port;
  });
  after(() => server.close());

  for (const [what, argv, options, code] of [
    ["dev", ["dev", "--port"], ["--storage-port", "0"], "CHAIN_NOT_STARTED"],
    ["dev's storage", ["dev", "--storage-port"], ["--port", "0"], "STORAGE_NOT_STARTED"],
    ["dev's web app", ["dev", "--app-port"], ["--port", "0", "--storage-port", "0"], "USAGE"],
    ["a storage service", ["storage", "start", "--http-port"], ["--libp2p-port", "0"], "STORAGE_NOT_STARTED"],
    ["its libp2p", ["storage", "start", "--libp2p-port"], ["--http-port", "0"], "STORAGE_NOT_STARTED"],
  ] as const) {
    it(`are named with the option for another one: ${what}`, async () => {
      const ended = await conun([...argv, String(port), ...options], folder.env());
      expect(ended.code).not.to.equal(exitCode.ok);
      expect(ended.stderr).to.contain(code);
      expect(ended.stderr).to.contain(`Another program is using port ${port}`);
      expect(ended.stderr).to.contain(`use free ports: ${argv.at(-1)} 0`);
    });
  }
});
