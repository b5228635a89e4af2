import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type RequestListener } from "node:http";
import { createServer as createSecureServer } from "node:https";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { inspect } from "node:util";
import { gzipSync } from "node:zlib";
import { expect } from "chai";
import { listen, startProxy, type TestProxy, withoutNetworkSettings } from "../../test/lib/http-proxy.ts";
import { digestOf } from "../src/node/packages/download.ts";
import { fetchFromHub } from "../src/node/packages/hub.ts";
import { fetchFromPypi } from "../src/node/packages/pypi.ts";
import { tarOf } from "../src/node/packages/tar.ts";
import { proxyFor } from "../src/node/proxy-settings.ts";
import { openEngine } from "../src/node/scripts/engines.ts";

const CONTENT = "the wheel";
const WHEEL = { package: "Some_Tool", file: "tool-1+cpu.whl", sha256: digestOf(CONTENT), bytes: CONTENT.length };
const ENGINE = {
  name: "E",
  package: "@some/e",
  version: "1.0.0",
  file: "e.wasm",
  sha256: WHEEL.sha256,
  licence: "MIT",
};
const LOGIN = "ann:s%40cret";
const BASIC = `Basic ${btoa("ann:s@cret")}`;

describe("the proxy of a URL", () => {
  const HTTP_PROXY = "http://plain.test:3128";
  const isProxied = (url: string, NO_PROXY = "") => proxyFor(url, { HTTP_PROXY, NO_PROXY }) !== undefined;

  it("follows the scheme, prefers lower case, and needs no scheme of its own", () => {
    const env = { HTTP_PROXY, https_proxy: "lower.test:8080", HTTPS_PROXY: "http://upper.test" };
    const hosts = ["http", "ws", "https", "wss"].map((scheme) => proxyFor(`${scheme}://a.test`, env)?.host);
    expect(hosts).to.deep.equal(["plain.test:3128", "plain.test:3128", "lower.test:8080", "lower.test:8080"]);
    expect(proxyFor("https://a.test", { HTTP_PROXY })).to.equal(undefined);
  });

  it("is none for loopback", () => {
    const hosts = ["localhost", "app.localhost.", "127.0.0.1:8545", "127.8.9.1", "[::1]:1", "[::ffff:127.0.0.1]"];
    expect(hosts.filter((host) => isProxied(`http://${host}`))).to.deep.equal([]);
    expect(["localhost.test", "127.0.0.1.test"].every((host) => isProxied(`http://${host}`))).to.equal(true);
  });

  for (const [entry, direct, proxied] of [
    ["Campus.test", "a.campus.test", "offcampus.test"],
    ["x.test, .campus.test", "campus.test", "campus.test.invalid"],
    ["*.campus.test:80", "a.campus.test", "a.campus.test:8600"],
    ["192.0.2.0/25", "192.0.2.7:8600", "192.0.2.200"],
    ["192.0.2.0/99 192.0.2.1", "192.0.2.1", "192.0.2.11"],
    ["2001:db8::/48", "[2001:db8::5]", "[2001:db8:1::5]"],
    ["[2001:db8::5]:81", "[2001:db8::5]:81", "[2001:db8::5]"],
  ]) {
    it(`is none for NO_PROXY=${entry}`, () => {
      expect([direct, proxied].map((host) => isProxied(`http://${host}`, entry))).to.deep.equal([false, true]);
      expect(isProxied(`http://${proxied}`, `${entry},*`)).to.equal(false);
    });
  }
});

describe("downloads behind a proxy, from a private mirror", () => {
  const realEnv = process.env;
  const requests: string[] = [];
  let respond: Record<string, RequestListener>;
  let folder: string;
  let proxy: TestProxy;
  let port: number;
  let securePort: number;
  let servers: ReturnType<typeof createServer>[];

  const send =
    (body: string | Uint8Array): RequestListener =>
    (_, response) =>
      response.end(body);
  const status =
    (code: number, headers = {}): RequestListener =>
    (_, response) =>
      response.writeHead(code, headers).end();
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(process.env.HOME as string, path)), { recursive: true });
    writeFileSync(join(process.env.HOME as string, path), text);
  };
  const wheel = async () => Buffer.from(await fetchFromPypi(WHEEL, {})).toString();
  const engine = async () => Buffer.from(await openEngine(ENGINE, {})).toString();
  /** The message of a failure that shows no secret anywhere, also not in its causes. */
  const failureOf = async (work: Promise<unknown>) => {
    const error = await work.then(
      () => expect.fail("it succeeded"),
      (thrown) => thrown,
    );
    expect(inspect(error, { depth: 9 })).to.not.match(/cret/);
    return error.message;
  };

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "conun-mirrors-"));
    const options =
      "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key.pem -out ca.pem -subj /CN=mirror.test";
    execFileSync("openssl", [...options.split(" "), "-addext", "subjectAltName=DNS:mirror.test"], {
      cwd: folder,
      stdio: "ignore",
    });
    const [key, cert] = ["key.pem", "ca.pem"].map((name) => readFileSync(join(folder, name)));
    const listener: RequestListener = (request, response) => {
      requests.push(`${request.headers.host?.split(":")[0]}${request.url} ${request.headers.authorization ?? "-"}`);
      (respond[request.url ?? ""] ?? status(404))(request, response);
    };
    servers = [createServer(listener), createSecureServer({ key, cert }, listener)];
    [port, securePort] = await Promise.all(servers.map(listen));
    proxy = await startProxy();
  });
  beforeEach(async () => {
    const HOME = mkdtempSync(join(folder, "home-"));
    const places = { HOME, XDG_CACHE_HOME: HOME, XDG_CONFIG_HOME: join(HOME, ".config"), npm_config_prefix: HOME };
    process.env = { ...withoutNetworkSettings(), ...places, http_proxy: proxy.url, HTTPS_PROXY: proxy.url };
    process.env.CONUN_PYPI_INDEX = `http://${LOGIN}@mirror.test:${port}/simple`;
    requests.length = proxy.seen.length = 0;
    respond = {
      "/simple/some-tool/": send('<a href="../../files/tool-1+cpu.whl#sha256=0">it</a>'),
      "/files/tool-1+cpu.whl": send(CONTENT),
      "/npm/@some/e/-/e-1.0.0.tgz": send(gzipSync(await tarOf([{ name: "package/e.wasm", data: CONTENT }]))),
    };
  });
  afterEach(() => {
    process.env = realEnv;
  });
  after(() => {
    proxy.stop();
    for (const server of servers) server.close().closeAllConnections();
    rmSync(folder, { recursive: true });
  });

  it("send the URL's credentials as a header, through the proxy and without a tunnel", async () => {
    expect(await wheel()).to.equal(CONTENT);
    expect(requests).to.deep.equal([
      `mirror.test/simple/some-tool/ ${BASIC}`,
      `mirror.test/files/tool-1+cpu.whl ${BASIC}`,
    ]);
    expect(proxy.seen).to.deep.equal([`GET mirror.test:${port}`, `GET mirror.test:${port}`]);
  });

  it("send them to no other origin, by link or by redirect", async () => {
    respond["/simple/some-tool/"] = send(`<a href="//cdn.test:${port}/files/tool-1+cpu.whl">it</a>`);
    respond["/a/b/resolve/c/tool-1+cpu.whl"] = status(302, { location: `//cdn.test:${port}/files/tool-1+cpu.whl` });
    process.env.HF_ENDPOINT = `http://${LOGIN}@mirror.test:${port}`;
    await wheel();
    await fetchFromHub({ repository: "a/b", revision: "c", files: [WHEEL] }, {});
    expect(requests.map((line) => line.replace(/\/\S*/, ""))).to.deep.equal(
      [1, 2].flatMap(() => [`mirror.test ${BASIC}`, "cdn.test -"]),
    );
  });

  for (const [page, path] of [
    ['<a href="/f/tool-1%2Bcpu.whl?a=1&amp;b=2#sha256=0">', "/f/tool-1%2Bcpu.whl?a=1&b=2"],
    [`<A data-href="no" data-requires-python=">=3" HREF='tool-1&#43;cpu.whl'>`, "/simple/some-tool/tool-1+cpu.whl"],
    [
      '<base href="/b/"><a href="x?f=/tool-1+cpu.whl"><a href=my-tool-1+cpu.whl><a href=tool-1+cpu.whl>',
      "/b/tool-1+cpu.whl",
    ],
  ] as const) {
    it(`follow the link in ${page}`, async () => {
      respond = { "/simple/some-tool/": send(page), [path]: send(CONTENT) };
      expect(await wheel()).to.equal(CONTENT);
    });
  }

  it("retry a 503, a 429 and a transfer that is cut off, but not a 404", async () => {
    const failOnce = (path: string, failing: RequestListener) => {
      const working = respond[path] as RequestListener;
      respond[path] = (request, response) => {
        respond[path] = working;
        failing(request, response);
      };
    };
    failOnce("/simple/some-tool/", status(503));
    failOnce("/files/tool-1+cpu.whl", (_, response) => {
      response.writeHead(200, { "content-length": CONTENT.length }).write("the", () => response.destroy());
    });
    expect(await wheel()).to.equal(CONTENT);
    process.env.CONUN_NPM_REGISTRY = `http://mirror.test:${port}/npm`;
    failOnce("/npm/@some/e/-/e-1.0.0.tgz", status(429, { "retry-after": "0" }));
    expect(await engine()).to.equal(CONTENT);
    respond = {};
    expect(await failureOf(wheel())).to.include("answered 404");
    expect(requests).to.have.length(4 + 2 + 1);
  });

  it("name the cause of a failure, and never a password or token", async () => {
    respond["/simple/some-tool/"] = send('<a href="/tool-1+cpu.whl?token=secret">');
    respond["/tool-1+cpu.whl?token=secret"] = status(401);
    expect(await failureOf(wheel())).to.include(
      `mirror.test:${port}/tool-1+cpu.whl answered 401; check the credentials`,
    );
    for (const login of ["ann:se/cret", "ann:12#cret"]) {
      process.env.CONUN_NPM_REGISTRY = `http://${login}@mirror.test`;
      expect(await failureOf(engine())).to.include("CONUN_NPM_REGISTRY is not an http(s) URL");
    }
    process.env.CONUN_NPM_REGISTRY = "https://mirror.invalid";
    expect(await failureOf(engine())).to.match(/the proxy 127\.0\.0\.1:\d+ answered 403/);
    for (const [value, cause] of [
      [proxy.url.replace("student", "other"), "needs a valid user name and password (407)"],
      ["socks5://ann:secret@proxy.test", "HTTP_PROXY is not an http(s) URL"],
    ]) {
      process.env.http_proxy = value;
      expect(await failureOf(wheel())).to.include(cause);
    }
    const closed = createServer();
    process.env.http_proxy = `ann:secret@127.0.0.1:${await listen(closed)}`;
    closed.close();
    expect(await failureOf(wheel())).to.include("cannot be reached (ECONNREFUSED)");
  });

  it("use pip's indexes, from its file and from its variables", async () => {
    delete process.env.CONUN_PYPI_INDEX;
    const extra = `extra-index-url =\n  # ours\n  http://${LOGIN}@extra.test:${port}/simple\n`;
    write(
      ".config/pip/pip.conf",
      `[global]\nindex-url = http://first.test:${port}/empty\n${extra}[list]\nindex-url = no\n`,
    );
    expect(await wheel()).to.equal(CONTENT);
    expect(requests.slice(0, 2)).to.deep.equal([
      "first.test/empty/some-tool/ -",
      `extra.test/simple/some-tool/ ${BASIC}`,
    ]);
    process.env.PIP_INDEX_URL = `http://variable.test:${port}/simple/`;
    await wheel();
    expect(requests.at(-1)).to.equal("variable.test/files/tool-1+cpu.whl -");
  });

  for (const [name, lines, authorization] of [
    ["a token", ["registry=http://HOST/npm/", `//HOST/:_authToken=\${TOKEN}`], "Bearer abc"],
    ["a scope", ["registry=http://other.test", "@some:registry = http://HOST/npm", "//other.test/:_auth=abc"], "-"],
    [
      "a password",
      ["registry=http://HOST/npm", "//HOST/npm/:username=ann", `//HOST/npm/:_password="${btoa("s@cret")}"`],
      BASIC,
    ],
  ] as const) {
    it(`use npm's registry with ${name}`, async () => {
      process.env.TOKEN = "abc";
      write(".npmrc", lines.join("\r\n").replaceAll("HOST", `mirror.test:${port}`));
      expect(await engine()).to.equal(CONTENT);
      expect(requests).to.deep.equal([`mirror.test/npm/@some/e/-/e-1.0.0.tgz ${authorization}`]);
    });
  }

  it("trust a private CA only when pip or npm does", async () => {
    process.env.CONUN_PYPI_INDEX = `https://mirror.test:${securePort}/simple`;
    expect(await failureOf(wheel()))
      .to.include("self-signed certificate")
      .and.include("NODE_EXTRA_CA_CERTS");
    process.env.PIP_CERT = join(folder, "ca.pem");
    expect(await wheel()).to.equal(CONTENT);
    process.env.npm_config_registry = `https://mirror.test:${securePort}/npm`;
    write(".npmrc", `cafile=${join(folder, "ca.pem")}`);
    expect(await engine()).to.equal(CONTENT);
    expect(new Set(proxy.seen)).to.deep.equal(new Set([`CONNECT mirror.test:${securePort}`]));
  });
});
