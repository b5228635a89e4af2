import { mkdtempSync, readdirSync, rmSync, statSync, utimesSync } from "node:fs";
import { request } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { expect } from "chai";
import { Access, newTicket, TICKET_MS } from "../../src/page/access.ts";
import { MAX_BODY_BYTES } from "../../src/page/owner-routes.ts";
import type { OwnerRequest } from "../../src/page/requests.ts";
import { type ServedPage, servePage } from "../../src/page/serve.ts";

type Headers = Readonly<Record<string, string | undefined>>;

describe("the owner's side of a machine's page", () => {
  const folder = mkdtempSync(join(tmpdir(), "conun-page-"));
  const PAUSE = JSON.stringify({ act: "pause" });
  let done: OwnerRequest[];
  let isBusy = false;
  let page: ServedPage;
  let secret = "";

  /** Asks as the page itself does, but for the headers that are given. */
  function ask(method: string, path: string, body?: string, changed: Headers = {}) {
    const own = {
      origin: new URL(page.url).origin,
      authorization: `Bearer ${secret}`,
      "content-type": "application/json",
    };
    const headers = Object.fromEntries(
      Object.entries({ ...own, ...changed }).filter(([, value]) => value !== undefined),
    );
    return new Promise<{ status: number | undefined; body: string; shares: boolean }>((resolve, reject) => {
      const asked = request(new URL(path, page.url), { method, headers, agent: false }, async (answer) => {
        const shares = "access-control-allow-origin" in answer.headers;
        resolve({ status: answer.statusCode, body: await text(answer), shares });
      });
      asked.on("error", reject).end(body);
    });
  }
  const enter = (ticket: string, changed: Headers = {}) =>
    ask("POST", "/owner/enter", JSON.stringify({ ticket }), { authorization: undefined, ...changed });
  const statusOf = async (changed: Headers, body = PAUSE) => (await ask("POST", "/owner/act", body, changed)).status;

  before(async () => {
    page = await servePage(0, async () => ({ machines: [], seats: [] }), {
      access: new Access(folder),
      view: async () => ({ step: { name: "plan" }, leftFleets: [], doing: undefined, failure: undefined }),
      act: (asked) => (isBusy ? undefined : Promise.resolve({ done: done.push(asked) > 0 })),
    });
    secret = JSON.parse((await enter(await newTicket(folder))).body).secret;
  });
  beforeEach(() => {
    done = [];
  });
  after(async () => {
    await page.stop();
    rmSync(folder, { recursive: true });
  });

  it("does what the page asks for, one thing at a time, and is served to this machine alone", async () => {
    expect(new URL(page.url).hostname).to.equal("127.0.0.1");
    expect(await statusOf({})).to.equal(200);
    expect((await ask("GET", "/owner/view", undefined, { origin: undefined })).body).to.contain("plan");
    isBusy = true;
    expect(await statusOf({})).to.equal(409);
    isBusy = false;
    expect(done).to.deep.equal([{ act: "pause" }]);
  });

  it("shows and does nothing without the secret; what everybody could read stays readable", async () => {
    const ticket = await newTicket(folder);
    for (const authorization of [
      undefined,
      "Bearer ",
      "Bearer undefined",
      secret,
      `Bearer ${secret}x`,
      `Bearer ${ticket}`,
    ]) {
      expect(await statusOf({ authorization }), authorization).to.equal(401);
      expect((await ask("GET", "/owner/view", undefined, { authorization })).status).to.equal(401);
    }
    expect(done).to.deep.equal([]);
    expect((await ask("GET", "/machines.json", undefined, { authorization: undefined })).status).to.equal(200);
  });

  it("gives the secret once for a ticket, which only the user's own files vouch for, and not after an hour", async () => {
    const ticket = await newTicket(folder);
    const both = await Promise.all([enter(ticket), enter(ticket)]);
    expect(both.map(({ status }) => status).sort()).to.deep.equal([200, 401]);
    for (const wrong of ["", ".", "../page-tickets", ticket]) expect((await enter(wrong)).status, wrong).to.equal(401);

    const old = await newTicket(folder);
    const tickets = join(folder, "page-tickets");
    expect(statSync(tickets).mode & 0o077).to.equal(0);
    const then = new Date(Date.now() - TICKET_MS - 1000);
    for (const name of readdirSync(tickets)) utimesSync(join(tickets, name), then, then);
    expect((await enter(old)).status).to.equal(401);
    await newTicket(folder);
    expect(readdirSync(tickets)).to.have.length(1);
  });

  it("refuses other pages, also of this machine, and names that are not its own", async () => {
    for (const origin of [undefined, "null", "https://market.example", `http://127.0.0.1:${page.port + 1}`]) {
      expect(await statusOf({ origin }), origin).to.equal(403);
      expect((await enter(await newTicket(folder), { origin })).status).to.equal(403);
    }
    expect((await ask("GET", "/owner/view", undefined, { origin: "https://market.example" })).status).to.equal(403);
    expect(await statusOf({ host: "market.example", origin: "http://market.example" })).to.equal(421);
    const before = await ask("OPTIONS", "/owner/act", undefined, { origin: "https://market.example" });
    expect(before).to.include({ status: 405, shares: false });
    expect(done).to.deep.equal([]);
  });

  it("does nothing by GET, or for a form", async () => {
    expect((await ask("GET", "/owner/act")).status).to.equal(405);
    expect((await ask("GET", "/owner/act?act=pause")).status).to.equal(404);
    expect((await ask("GET", "/owner/enter")).status).to.equal(405);
    expect(await statusOf({ "content-type": "text/plain" })).to.equal(415);
    expect(done).to.deep.equal([]);
  });

  it("reads no more than its limit, and only what it knows", async () => {
    expect(await statusOf({}, PAUSE.padEnd(MAX_BODY_BYTES + 1))).to.equal(413);
    expect(await statusOf({ "transfer-encoding": "chunked" })).to.equal(413);
    const wrong = ["{", "null", '{"act":"constructor"}', '{"act":"stake"}', '{"act":"pause","wallet":"other.json"}'];
    wrong.push('{"act":"settings","changes":{"alerts.command":"sh"}}');
    for (const body of wrong) expect(await statusOf({}, body), body).to.equal(400);
    expect(done).to.deep.equal([]);
    expect(await statusOf({}, PAUSE.padEnd(MAX_BODY_BYTES))).to.equal(200);
  });
});
