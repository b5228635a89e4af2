import { createServer } from "node:http";
import { listen } from "@conun/cli-kit/internal";
import { PROTOCOL_VERSION } from "@conun/sdk/internal";
import { expect } from "chai";
import { ZeroAddress } from "ethers";
import { alertsOf, type Readings } from "../src/health/alerts.ts";
import { readOthers } from "../src/health/probes.ts";
import { askStatus } from "../src/health/status.ts";

const GIB = 2 ** 30;
const WELL: Readings = {
  ...{ silence: 15, others: [], members: 4, missing: [], underCopied: { objects: 3, seconds: 60 } },
  ...{ disk: { free: 11 * GIB, size: 4000 * GIB }, storage: { bytes: 17 * GIB, quotaBytes: 20 * GIB } },
  parts: [{ name: "chain", crashes: 2, isShaky: false }],
};
const told = (changes: Partial<Readings>): string =>
  alertsOf({ ...WELL, ...changes })
    .map(({ kind, text }) => `${kind}: ${text}`)
    .join("\n");

describe("a member's alerts", () => {
  it("are none while it is well", () => expect(told({})).to.equal(""));

  it("go by most of the others, not by one that is wrong", () => {
    const others = (...all: number[]) => ({ others: all.map((both) => ({ blocks: both, seconds: both })) });
    for (const one of [others(0, 1, 900), others(0, -60), others(5, 5), others(-60, 60)])
      expect(told(one)).to.equal("");
    expect(told(others(0, 40, 41))).to.match(/^behind: It is 40 blocks.*\nclock: Its clock is 40 s ahead/);
    expect(told(others(-60))).to.match(/^clock: Its clock is 60 s behind/);
  });

  it("tell when one more failure stops the chain, and when it has", () => {
    expect(told({ members: 7, missing: ["a"] })).to.equal("");
    expect(told({ members: 1 })).to.equal("");
    expect(told({ missing: ["oslo"] })).to.match(/^peers: 3 of 4 .* one more failure .* oslo/);
    expect(told({ missing: ["oslo", "lima"] })).to.match(/^peers: 2 of 4 .* blocks need 3/);
  });

  it("tell of silence, disk, quota, crashes and copies", () => {
    expect(told({ silence: 61 })).to.match(/^behind: No block has come for 61 s/);
    expect(told({ disk: { free: 3 * GIB, size: 20 * GIB } })).to.equal("");
    expect(told({ disk: { free: GIB, size: 20 * GIB } })).to.match(/^disk: Only 1.0 GiB/);
    expect(told({ storage: { bytes: 19 * GIB, quotaBytes: 20 * GIB } })).to.match(/^disk: .*storage_gib/);
    expect(told({ parts: [{ name: "index", crashes: 1, isShaky: true }] })).to.match(/^crashes: Its index/);
    expect(told({ underCopied: { objects: 3, seconds: 901 } })).to.match(/^copies: Copies of 3 objects/);
  });
});

describe("another member's status", () => {
  it("raises an alert if it is of another release", async () => {
    const status = {
      ...{ name: "oslo", country: "NO", account: ZeroAddress, isMember: true, block: 1, blockTime: 1 },
      ...{ time: Math.round(Date.now() / 1000), isCatchingUp: false, peers: 0, connected: [], engines: {}, alerts: [] },
    };
    let protocol: number | undefined;
    const server = createServer((_, response) => response.end(JSON.stringify({ ...status, protocol })));
    const { url, stop } = await listen(server, 0, "127.0.0.1");
    const seats = [{ ...status, url: url.slice(0, -1) }];
    const alerts = async () => told({ others: await readOthers(seats, () => 1, new AbortController().signal) });
    try {
      expect(await alerts()).to.include(`protocol: Upgrade CONUN on ${seats[0].url}: it has protocol 1`);
      protocol = PROTOCOL_VERSION;
      expect(await alerts()).to.equal("");
    } finally {
      await stop();
    }
  });

  it("is plain text of a limited size, by that very member", async () => {
    const good = {
      ...{ name: "a\u001b[2Jb", country: "KR", account: "0xA", isMember: true, block: 1, blockTime: 1, time: 1 },
      ...{ isCatchingUp: false, peers: 0, connected: [], engines: {}, alerts: [{ kind: "disk", text: "x\ny" }] },
    };
    let body: unknown;
    const server = await listen(
      createServer((_, response) => response.end(JSON.stringify(body))),
      0,
      "127.0.0.1",
    );
    const ask = (answer: unknown) => {
      body = answer;
      return askStatus({ url: server.url.slice(0, -1), account: "0xa" }, new AbortController().signal);
    };
    try {
      expect(await ask(good)).to.deep.include({ name: "a [2Jb", alerts: [{ kind: "disk", text: "x y" }] });
      for (const bad of [null, { ...good, account: "0xb" }, { ...good, block: "1" }, { ...good, x: "x".repeat(1e6) }]) {
        expect(await ask(bad)).to.equal(undefined);
      }
    } finally {
      await server.stop();
    }
  });
});
