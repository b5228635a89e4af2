import { request } from "node:http";
import { text } from "node:stream/consumers";
import type { Serving } from "@conun/cli-kit/internal";
import { expect } from "chai";
import type { PageData } from "../src/page/machine-report.ts";
import { reportOf } from "../src/page/report.ts";
import { servePage } from "../src/page/serve.ts";

describe("the page about a machine", () => {
  const off = { running: false, stuck: false, pid: undefined, operator: undefined, status: undefined };
  const reason = { code: "off", what: "The worker does not run.", todo: "conun-worker start" };
  const data: PageData = { machines: [reportOf(off, [reason], undefined)], seats: [] };
  let page: Serving;
  let broken = false;
  before(async () => {
    page = await servePage(0, async () => {
      if (broken) throw new Error("no");
      return data;
    });
  });
  after(() => page.stop());

  async function ask(path: string, headers: Record<string, string> = {}, method = "GET") {
    const { promise, resolve, reject } = Promise.withResolvers<{
      status: number | undefined;
      policy: string;
      body: string;
    }>();
    const asked = request(new URL(path, page.url), { headers, method, agent: false }, async (answer) => {
      const policy = String(answer.headers["content-security-policy"]);
      resolve({ status: answer.statusCode, policy, body: await text(answer) });
    });
    asked.on("error", reject).end();
    return promise;
  }

  it("may load from nobody but its server, and ask nobody else", async () => {
    const { policy } = await ask("/");
    expect(policy).to.match(/^default-src 'none'(; [a-z-]+ '(self|none)')+$/);
  });

  it("is all that is served of the web app", async () => {
    for (const path of ["/networks.json", "/sw.js", "/app.webmanifest", "/machine/index.html"]) {
      expect((await ask(path)).status, path).to.equal(404);
    }
  });

  it("tells the state of a list of machines", async () => {
    const { machines } = JSON.parse((await ask("/machines.json")).body) as PageData;
    expect(machines).to.have.length(1);
    expect(machines[0]).to.deep.include({ state: "off", reasons: [reason] });
    broken = true;
    expect((await ask("/machines.json")).status).to.equal(500);
    broken = false;
  });

  it("answers only whoever asks for this machine by its own names", async () => {
    const statusOf = async (host: string) => (await ask("/machines.json", { host })).status;
    expect(await Promise.all(["127.0.0.1", "localhost:9000", "[::1]:80"].map(statusOf))).to.deep.equal([200, 200, 200]);
    expect(await Promise.all(["market.example", "127.0.0.1.example:80", "a b"].map(statusOf))).to.deep.equal([
      421, 421, 421,
    ]);
    expect((await ask("/", {}, "POST")).status).to.equal(405);
    expect((await ask("/other")).status).to.equal(404);
  });
});
