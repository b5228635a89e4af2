import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import { connect } from "node:net";
import { connect as connectTls } from "node:tls";
import { listen } from "@conun/cli-kit/internal";
import { fetchWithCredentials, useInvitation } from "@conun/sdk/internal";
import { findNetwork } from "@conun/sdk/members";
import { proxyAgentFor } from "@conun/sdk/node";
import { expect } from "chai";
import WebSocket, { WebSocketServer } from "ws";
import { addressWarnings } from "../../cli/src/commands/network/access/encryption-notes.ts";
import { defaultHost } from "../../cli/src/commands/network/default-host.ts";
import { withdrawInvitation } from "../../sdk/src/http/invitations.ts";
import { until } from "../../test/lib/until.ts";
import { newKeys } from "../src/folder/keys.ts";
import { parseSettings, urlOf } from "../src/folder/settings.ts";
import { tlsIdentityOf } from "../src/tls/identity.ts";
import { withPin } from "../src/tls/key.ts";
import { serveTls, stripPin } from "../src/tls/listener.ts";
import { startRelay } from "./lib/relay.ts";

const SECRET = "5ec2e7".repeat(6);
const failureOf = (promise) =>
  promise.then(
    () => expect.fail("it succeeded"),
    (error) => error,
  );

function folderOf(keys, more = {}) {
  const given = { name: "lab", country: "KR", host: "127.0.0.1", tls: true, ...more };
  return { keys, settings: withPin(parseSettings(given, Error), keys) };
}

describe("a validator's certificate", () => {
  const keys = { account: `0x${"11".repeat(32)}` };

  it("has the pin and the fingerprint that invitations and browsers remember", async () => {
    const folder = folderOf(keys);
    expect(urlOf(folder.settings)).to.equal("https://127.0.0.1:8600/tls-UCK671CM0peBSfllwG9CrV66coUUBXAvO_Vhs64DQ34");
    expect((await tlsIdentityOf(folder)).certificate.fingerprint256).to.equal(
      "6C:C6:B0:97:0C:3A:69:62:48:98:09:81:EF:3E:82:83:67:88:CF:29:E3:A7:B8:CC:FA:1B:F6:70:D1:C2:FB:2C",
    );
    expect(folderOf(keys, { host: "moved.example" }).settings.pin).to.equal(folder.settings.pin);
  });

  it("is valid for one host at any time, and cannot sign others", async () => {
    const { certificate } = await tlsIdentityOf(folderOf(keys, { host: "lab.example" }));
    expect(certificate.verify(certificate.publicKey)).to.equal(true);
    expect(certificate).to.include({ ca: false, subjectAltName: "DNS:lab.example" });
    expect(`${certificate.validFrom} ${certificate.validTo}`).to.match(/1970 GMT .* 9999 GMT/);
  });

  it("gives way to a proxy's URL, unless that is HTTP", () => {
    expect(urlOf(folderOf(keys, { url: "https://lab.example" }).settings)).to.equal("https://lab.example");
    expect(() => folderOf(keys, { url: "http://lab.example" })).to.throw("url: must begin with https://");
  });

  it("is asked for where other machines reach a validator by HTTP", () => {
    const urls = ["https://a.example", "http://127.0.0.1:8600", "http://c.example"];
    const seats = urls.map((url, index) => ({ account: `0x${"11".repeat(20)}`, name: `v${index}\x1b`, url }));
    expect(addressWarnings(folderOf(keys), seats)[0]).to.contain("no HTTPS at v2  (http://c.example).");
    expect(addressWarnings(folderOf(keys), seats.slice(0, 2))).to.deep.equal([]);
  });

  it("comes with a warning if its address is not this machine's", () => {
    const warningFor = (host) => addressWarnings(folderOf(keys, { host }), [])[0];
    expect(warningFor("203.0.113.9")).to.contain("invitations name 203.0.113.9");
    expect(["127.0.0.1", "lab.example"].filter(warningFor)).to.deep.equal([]);
  });

  it("names the physical interface with the default route", () => {
    const card = (address) => [{ address, family: "IPv4", internal: false }];
    const cards = { tun0: card("10.8.0.2"), usb0: card("169.254.0.2"), eno1: card("10.0.0.5"), eno2: card("10.1.0.5") };
    const hosts = (routed) => defaultHost(cards, `Iface\tDestination\neno1\t0000000A\t0\n${routed}\t00000000\t0\n`);
    expect(hosts("eno2")).to.deep.equal({ host: "10.1.0.5", others: ["10.0.0.5", "10.8.0.2"] });
    expect(hosts("tun0").host).to.equal("10.0.0.5");
    expect(defaultHost({ ...cards, "br-lan": card("10.2.0.5") }, "br-lan\t00000000\t0").host).to.equal("10.2.0.5");
    expect(defaultHost({}, "").host).to.equal("127.0.0.1");
  });
});

describe("a pinned URL", () => {
  let stack: AsyncDisposableStack;
  let own: Awaited<ReturnType<typeof startServer>>;
  let relay: Awaited<ReturnType<typeof startRelay>>;
  let url: string;

  async function startServer() {
    const folder = folderOf(newKeys());
    const seen = [];
    const server = createServer((request, response) => {
      stripPin(request, folder.settings.pin);
      seen.push(`${request.url} ${request.headers.authorization}`);
      if (request.url === "/moved") response.writeHead(307, { location: "/" }).end();
      else if (request.url === "/empty") response.writeHead(204).end();
      else if (request.url === "/short") response.end("done");
      else if (request.url === "/endless") response.write("start");
      else if (request.url !== "/silent") request.pipe(response);
    });
    const identity = await tlsIdentityOf(folder);
    const tls = serveTls(server, identity);
    new WebSocketServer({ server }).on("connection", (socket) => {
      seen.push("WebSocket");
      socket.close();
    });
    const { port, stop } = await listen(server, 0, "127.0.0.1");
    stack.defer(stop);
    stack.defer(tls.stop);
    return { ...identity, server, port, seen, pin: folder.settings.pin };
  }
  const openSocket = (to) => once(new WebSocket(to, { agent: proxyAgentFor(to) }), "close");

  beforeEach(async function () {
    stack = new AsyncDisposableStack();
    // The relay needs a second loopback address.
    if (process.platform === "darwin") this.skip();
    own = await startServer();
    relay = stack.use(await startRelay(own.port));
    url = useInvitation(`https://127.0.0.1:${relay.port}/tls-${own.pin}/invite/${SECRET}`);
    stack.defer(() => withdrawInvitation([url]));
  });
  afterEach(() => stack.disposeAsync());

  it("carries requests and WebSockets encrypted, and reuses its connection", async () => {
    const body = randomBytes(500_000).toString("hex");
    expect(await (await fetchWithCredentials(`${url}/echo`, { method: "DELETE", body })).text()).to.equal(body);
    await new Promise(setImmediate);
    expect((await fetchWithCredentials(`${url}/empty`, {})).status).to.equal(204);
    expect(relay.connections).to.equal(1);
    await openSocket(url);
    expect(own.seen).to.deep.equal([`/echo Bearer ${SECRET}`, `/empty Bearer ${SECRET}`, "WebSocket"]);
    expect([SECRET, body.slice(0, 32)].filter((text) => relay.recorded().includes(text))).to.deep.equal([]);
  });

  it("keeps its connection if a whole body is cancelled, and closes it if more was to come", async () => {
    for (const path of ["/short", "/short", "/endless", "/short"]) {
      await (await fetchWithCredentials(url + path, {})).body.cancel();
      await new Promise(setImmediate);
    }
    expect(relay.connections).to.equal(2);
  });

  it("sends nothing to a server with another key, even if that is trusted under its own pin", async () => {
    const other = await startServer();
    relay.target = other.port;
    await (await fetchWithCredentials(url.replace(own.pin, other.pin), {})).text();
    for (const ask of [findNetwork, openSocket]) {
      expect((await failureOf(ask(url))).message).to.contain("does not match the pin in its URL, so nothing was sent");
    }
    expect(other.seen).to.deep.equal(["/ undefined"]);
  });

  it("leaves the trust in other URLs and in the process's own fetch as it was", async () => {
    await (await fetchWithCredentials(url, {})).text();
    expect((await failureOf(fetch(url))).cause.code).to.equal("DEPTH_ZERO_SELF_SIGNED_CERT");
    expect((await failureOf(findNetwork(new URL(url).origin))).message).to.contain("use your invitation");
  });

  it("is never used without TLS, and the server takes HTTP only from its own machine", async () => {
    expect((await failureOf(findNetwork(url.replace("https", "http")))).message).to.contain("must begin with https");
    expect(relay.connections).to.equal(0);
    expect((await failureOf(findNetwork(`http://127.0.0.1:${relay.port}`))).message).to.contain("speaks only https");
    expect(own.seen).to.deep.equal([]);
    const body = randomBytes(500_000).toString("hex");
    expect(await (await fetch(`http://127.0.0.1:${own.port}`, { method: "POST", body })).text()).to.equal(body);
  });

  it("works for a client that has imported the certificate", async () => {
    const socket = connectTls({ host: "127.0.0.1", port: relay.port, ca: String(own.certificate) });
    await once(socket, "secureConnect");
    socket.destroy();
  });

  it("follows no redirect, and takes no truncated body for a whole one", async () => {
    expect((await failureOf(fetchWithCredentials(`${url}/moved`, {}))).cause.message).to.equal("unexpected redirect");
    const response = await fetchWithCredentials(`${url}/endless`, {});
    own.server.closeAllConnections();
    expect((await failureOf(response.text())).cause.code).to.equal("ECONNRESET");
  });

  it("ends with its signal's reason, while it connects, waits or reads", async () => {
    const stop = new AbortController();
    const ask = (path) => fetchWithCredentials(url + path, { signal: stop.signal });
    const failures = [(await ask("/endless")).text(), ask("/silent")].map(failureOf);
    await until("both have arrived", () => own.seen.length === 2);
    own.server.once("connection", () => stop.abort("stopped"));
    failures.push(failureOf(ask("/")));
    expect(await Promise.all(failures)).to.deep.equal(["stopped", "stopped", "stopped"]);
  });

  it("is verified through a proxy too", async () => {
    const proxy = createServer().on("connect", (_, client) => {
      const onward = connect(relay.port, "127.0.0.1").on("error", () => client.destroy());
      client.on("error", () => onward.destroy()).write("HTTP/1.1 200 OK\r\n\r\n");
      client.pipe(onward).pipe(client);
    });
    const serving = await listen(proxy, 0, "127.0.0.1");
    stack.defer(serving.stop);
    stack.adopt(process.env, (env) => Object.assign(process, { env }));
    process.env = { https_proxy: serving.url };
    await openSocket(`https://lab.invalid/tls-${own.pin}`);
    expect((await failureOf(openSocket(`https://lab.invalid/tls-${"A".repeat(43)}`))).code).to.equal(
      "ERR_PIN_MISMATCH",
    );
    expect(own.seen).to.deep.equal(["WebSocket"]);
  });

  it("has its server release connections that end before their handshake", async () => {
    for (const start of ["", "\x16", "\x16nonsense"]) {
      const accepted = once(own.server, "connection");
      connect(own.port, "127.0.0.1")
        .on("error", () => undefined)
        .end(start)
        .resume();
      const [socket] = await accepted;
      await until("it is closed", () => socket.closed);
    }
  });
});
