import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect } from "chai";
import { marginOf, memberStatus } from "../src/members/index.ts";
import { developmentAddress } from "../src/node/index.ts";

const well = { isMember: true, block: 9, isCatchingUp: false, peers: 3, alerts: [] };

describe("how members are", () => {
  it("counts only in its form, from that very member, and as short plain text", async () => {
    const account = developmentAddress(1);
    let body = "";
    await using server = createServer((_, response) => response.setHeader("connection", "close").end(body));
    await once(server.listen(0, "127.0.0.1"), "listening");
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const told = (changes: object) => {
      body = JSON.stringify({ ...well, account, ...changes });
      return memberStatus({ url, account }, new AbortController().signal);
    };
    expect(await told({})).to.deep.equal(well);
    const loud = await told({ alerts: Array(99).fill({ kind: "disk", text: `a\u202e${"b".repeat(999)}` }) });
    expect(loud?.alerts).to.deep.equal(Array(16).fill({ kind: "disk", text: `a ${"b".repeat(398)}` }));
    const unfit = [
      ...[{ account: developmentAddress(2) }, { block: "9" }, { peers: -1 }],
      ...[{ alerts: "none" }, { alerts: [{ kind: "disk", text: {} }] }, { more: "x".repeat(1e6) }],
    ];
    for (const changes of unfit) expect(await told(changes), Object.keys(changes)[0]).to.equal(undefined);
  });

  it("says how many may still stop", () => {
    expect(marginOf([well, well, well, well])).to.deep.equal({ members: 4, working: 4, needed: 3, mayStop: 1 });
    for (const ill of [undefined, { ...well, isCatchingUp: true }, { ...well, peers: 1 }]) {
      expect(marginOf([well, well, well, ill])).to.include({ working: 3, mayStop: 0 });
    }
    expect(marginOf([well, undefined])).to.include({ working: 1, needed: 2, mayStop: 0 });
    expect(marginOf([well, { ...well, isMember: false }])).to.include({ members: 1, needed: 1 });
  });
});
