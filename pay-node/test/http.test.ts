import { deepEqual, equal, match, ok, throws } from "node:assert/strict";
import { once } from "node:events";
import { connect } from "node:net";
import { RateLimit } from "@conun/sdk/internal/node";
import { Hono } from "hono";
import { until } from "../../test/lib/until.ts";
import { Bodies } from "../src/gateway/body.ts";
import { networkOf, TrustedProxies } from "../src/http/address.ts";
import { callerOf } from "../src/http/admission.ts";
import { SERVER_LIMITS } from "../src/http/limits.ts";
import { type Listening, listen } from "../src/http/listen.ts";
import type { Problem } from "../src/problem.ts";
import { forwardedFor, requestFrom, statusFrom } from "./lib/http.ts";

const [PROXY, ALICE, BOB, CAROL] = ["127.0.0.1", "127.0.0.2", "127.0.0.3", "127.0.0.4"];

describe("a client's address", () => {
  it("is one for a /64, however it is written", () => {
    const same = ["2001:db8::1", "2001:DB8:0:0:5::", "2001:0db8::7:8:9:a", "2001:db8::1%eth0"];
    deepEqual([...new Set(same.map(networkOf))], ["2001:db8:0:0::"]);
    deepEqual(["::ffff:10.0.0.1", "::ffff:a00:1", "me", ""].map(networkOf), [
      "10.0.0.1",
      "10.0.0.1",
      "unknown",
      "unknown",
    ]);
  });

  it("is the last entry that is no trusted proxy", () => {
    const proxies = new TrustedProxies(["10.0.0.0/8"]);
    const headers = ["192.0.2.9, 192.0.2.1", "192.0.2.9, 192.0.2.1, 10.0.0.7", "192.0.2.1:443", "[::ffff:192.0.2.1]:1"];
    deepEqual([...new Set(headers.map((header) => proxies.clientIn(header)))], ["192.0.2.1"]);
    ok(proxies.has("::ffff:10.1.1.1") && !proxies.has("127.0.0.1"));
    for (const wrong of ["proxy", "10.0.0.0/33", ""]) throws(() => new TrustedProxies([wrong]), /not an IP address/);
  });
});

describe("a rate limit", () => {
  it("allows a burst, and then so much a second", () => {
    let now = 50;
    const rate = new RateLimit(SERVER_LIMITS.rate, () => now);
    rate.charge("a", 4000);
    equal(rate.wait("a"), 0);
    rate.charge("a", 400);
    deepEqual([rate.wait("a"), rate.wait("b")], [2, 0]);
    now += 2;
    equal(rate.wait("a"), 0);
  });
});

describe("the limits of a payment server", () => {
  let server: Listening;
  let [waiting, cancelled, received] = [0, 0, 0];
  const start = async (limits: object) => {
    [waiting, cancelled, received] = [0, 0, 0];
    const bodies = new Bodies();
    const pull = (out: ReadableStreamDefaultController) => out.enqueue(new Uint8Array(65_536));
    const app = new Hono()
      .get("/", (c) => c.text(callerOf(c).key ?? "local"))
      .get("/wait", () => new Promise<Response>(() => waiting++))
      .get("/endless", () => new Response(new ReadableStream({ pull, cancel: () => void cancelled++ })))
      .post("/", async (c) => {
        const caller = callerOf(c);
        const charge = (points: number) => {
          received += points;
        };
        return c.text(`${(await bodies.read(c.req.raw, { ...caller, charge })).length}`);
      })
      .onError((error) => (error as Problem).answer());
    server = await listen(app, { trustedProxies: [PROXY] }, { limits: { ...SERVER_LIMITS, ...limits } });
  };
  afterEach(() => server.close());

  /** A connection that has sent some text. */
  async function raw(localAddress: string, text: string) {
    const socket = connect({ host: PROXY, port: Number(new URL(server.url).port), localAddress });
    let answer = "";
    socket.on("data", (data) => (answer += data)).on("error", () => undefined);
    const closed = new Promise<string>((resolve) => socket.once("close", () => resolve(answer)));
    await once(socket, "connect");
    socket.write(text);
    return { socket, closed };
  }
  const WAIT = "GET /wait HTTP/1.1\r\nhost: a\r\n\r\n";

  it("count each client by itself, whatever X-Forwarded-For it sends, and not the operator", async () => {
    await start({ rate: { perSecond: 0.001, burst: 2.5 } });
    const ask = (from: string, headers = {}) => statusFrom(from, server.url, { headers });
    const statuses = [];
    for (const last of [1, 2, 3, 4]) statuses.push(await ask(ALICE, forwardedFor(`192.0.2.${last}`)));
    deepEqual(statuses, [200, 200, 200, 429]);
    deepEqual([await ask(PROXY, forwardedFor(`192.0.2.1, ${ALICE}`)), await ask(BOB)], [429, 200]);
    deepEqual([await ask(CAROL, { "payment-signature": "x" }), await ask(CAROL)], [200, 429]);
    for (const _ of statuses) equal(await ask(PROXY), 200);
    ok(Number((await requestFrom(ALICE, server.url)).resume().headers["retry-after"]) > 0);
  });

  it("bound requests in flight, also pipelined ones, and free them when the connection ends", async () => {
    await start({ requests: { client: 3, total: 4 } });
    const { socket } = await raw(ALICE, WAIT.repeat(10));
    await until("three requests", () => waiting === 3);
    deepEqual([await statusFrom(ALICE, server.url), await statusFrom(BOB, server.url)], [503, 200]);
    await raw(BOB, WAIT);
    await until("the fourth", () => waiting === 4);
    equal(await statusFrom(CAROL, server.url), 503);
    socket.destroy();
    await until("room", async () => (await statusFrom(ALICE, server.url)) === 200);
    await raw(ALICE, WAIT.repeat(3));
    await until("three more", () => waiting === 7, { seconds: 10 });
  });

  it("bound connections for each client, and those of a proxy only in total", async () => {
    await start({ connections: { client: 1, total: 3 } });
    await raw(ALICE, WAIT);
    equal(await (await raw(ALICE, WAIT)).closed, "");
    await Promise.all([raw(PROXY, WAIT), raw(PROXY, WAIT)]);
    await until("three requests", () => waiting === 3);
    equal(await (await raw(BOB, WAIT)).closed, "");
  });

  it("end long headers, slow headers, slow bodies and stalled downloads, but not a long wait", async () => {
    await start({ seconds: { headers: 0.2, request: 0.3, stalled: 0.1 } });
    const patient = await raw(BOB, WAIT);
    const texts = ["", "GET / HTTP/1.1\r\n", "POST / HTTP/1.1\r\nhost: a\r\ncontent-length: 9\r\n\r\n1"];
    for (const { closed } of await Promise.all(texts.map((text) => raw(ALICE, text))))
      match(await closed, /^HTTP\/1.1 408/);
    equal(await statusFrom(ALICE, server.url, { headers: { long: "x".repeat(17_000) } }), 431);
    await requestFrom(ALICE, `${server.url}/endless`);
    await until("the download's end", () => cancelled === 1, { seconds: 10 });
    equal(patient.socket.closed, false);
  });

  it("bound the bodies that arrive at a gateway, for each client, and charge for their bytes", async () => {
    await start({});
    const post = (from: string, body: string, headers = {}) =>
      statusFrom(from, server.url, { method: "POST", headers }, body);
    const unfinished = `POST / HTTP/1.1\r\nhost: a\r\ncontent-length: ${2 ** 22}\r\n\r\n${"x".repeat(2 ** 22 - 1)}`;
    const open = await Promise.all([1, 2, 3, 4].map(() => raw(ALICE, unfinished)));
    await until("16 MiB", () => received > 2040);
    deepEqual([await post(ALICE, "{}"), await post(BOB, "{}")], [503, 200]);
    for (const { socket } of open) socket.destroy();
    await until("room", async () => (await post(ALICE, "{}")) === 200);
    equal(await post(BOB, "x".repeat(2 ** 22 + 1), { "transfer-encoding": "chunked" }), 413);
  });
});
