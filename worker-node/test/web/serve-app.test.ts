import { once } from "node:events";
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { type Serving, serveApp } from "@conun/cli-kit/internal";
import { expect } from "chai";

/** What a server says to the first line of a request, as it is. */
async function say(port: number, line: string): Promise<string> {
  const socket = connect(port, "127.0.0.1");
  await once(socket, "connect");
  socket.end(`${line} HTTP/1.1\r\nhost: app\r\nconnection: close\r\n\r\n`);
  return (await text(socket)).split("\r\n", 1)[0] ?? "";
}

describe("the web app, served by a command", () => {
  let app: Serving | undefined;
  before(async function () {
    app = await serveApp({ port: 0, networks: () => ({ networks: [] }) });
    if (app === undefined) return this.skip(); // `node scripts/prepare.ts app` builds it
  });
  after(() => app?.stop());

  it("goes on, whatever is asked of it", async () => {
    const { port = 0, url = "" } = app ?? {};
    for (const path of ["//", "/%", "/\\\\[", "/../../package.json", "/%2e%2e/package.json", "http://[", "*"]) {
      expect(await say(port, `GET ${path}`), path).to.match(/^HTTP\/1\.1 4/);
    }
    expect(await say(port, "POST /index.html")).to.match(/ 404 /);
    expect(await (await fetch(`${url}networks.json`)).json()).to.deep.equal({ networks: [] });
    expect(await (await fetch(url)).text()).to.include("<title>CONUN</title>");
  });
});
