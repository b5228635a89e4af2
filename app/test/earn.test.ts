import { ratesOf } from "@conun/sdk/protocol";
import { expect } from "chai";
import { demandOf } from "../src/core/earn/demand.ts";
import { numberIn, usualEntries } from "../src/core/earn/entries.ts";
import { archiveFor, folderOf, systemOf } from "../src/core/earn/files.ts";
import { monthOf } from "../src/core/earn/month.ts";

const DAY = 86_400;
const DIGEST = "ab".repeat(32);

describe("earning", () => {
  describe("what computers bring", () => {
    // An hour of one of them is 10^12 steps, which pay 2 CON, or 100 won; its electricity costs 10 won.
    const one = { count: 1, hours: 10, stepsPerSecond: 1e12 / 3_600, watts: 50, idleWatts: 0, perKwh: 200, perCon: 50 };
    const offer = { stepPrice: 2n * 10n ** 15n, providerFee: 50_000, stepsPerDay: Number.POSITIVE_INFINITY };
    const rounded = (...given: Parameters<typeof monthOf>) =>
      Object.fromEntries(Object.entries(monthOf(...given)).map(([name, value]) => [name, Number(value.toFixed(3))]));

    it("is their pay after fee, gas and electricity", () => {
      const month = { busy: 1, pay: 30_000, fee: 1_500, gas: 3_000, electricity: 3_000, left: 22_500 };
      expect(rounded(one, offer)).to.deep.equal(month);
      expect(rounded({ ...one, count: 50 }, offer).left).to.equal(50 * month.left);
    });

    it("is no more than the work that there is, however many they are", () => {
      const scarce = { ...offer, stepsPerDay: 1e12 };
      expect(rounded(one, scarce)).to.include({ busy: 0.1, left: 2_250 });
      expect(rounded({ ...one, count: 50 }, scarce)).to.include({ busy: 0.002, left: 2_250 });
    });

    it("is a loss where they are on for nothing, or electricity costs more than work pays", () => {
      expect(rounded({ ...one, idleWatts: 100 }, { ...offer, stepsPerDay: 0 })).to.include({ pay: 0, left: -6_000 });
      expect(rounded({ ...one, perKwh: 2_000 }, offer).left).to.equal(-4_500);
    });

    it("goes by the last week, and by the price of each step of it", () => {
      const now = 100 * DAY;
      const ago = (days: number, steps: bigint, price?: bigint) => ({ start: now - days * DAY, steps, price });
      const periods = [ago(20, 1_000n, 900n), ago(3, 30n, 10n), ago(2, 0n), ago(1, 10n, 50n)];
      expect(demandOf({ length: DAY, periods }, now)).to.deep.equal({ steps: 40n, days: 7, stepPrice: 20n });
      const young = { length: 300, periods: [ago(0.01, 5n, 7n)] };
      expect(demandOf(young, now)).to.deep.equal({ steps: 5n, days: 1, stepPrice: 7n });
      expect(demandOf({ length: 300, periods: [] }, now)).to.deep.equal({ steps: 0n, days: 1, stepPrice: undefined });
    });

    it("is told in won also where the network names only dollars", () => {
      const rates = ratesOf(1, { price: { USD: 0.3 } });
      expect([usualEntries(4, rates, "USD").perCon, usualEntries(4, rates, "KRW").perCon]).to.deep.equal([0.3, 440]);
    });

    it("takes numbers as people type them, and guesses at nothing else", () => {
      expect([" 140 ", "1,200", ".2", "0."].map((text) => numberIn("perKwh", text))).to.deep.equal([140, 1200, 0.2, 0]);
      for (const text of ["", "0,187", "-1", "1e3", "140원"])
        expect(numberIn("perKwh", text), text).to.equal(undefined);
      expect([numberIn("hours", "25"), numberIn("count", "0")]).to.deep.equal([undefined, undefined]);
    });
  });

  describe("the file to download", () => {
    it("is that of the reader's system; phones and tablets have none", () => {
      const of = (system: string, maxTouchPoints = 0) =>
        systemOf({ userAgent: `Mozilla/5.0 (${system})`, maxTouchPoints });
      expect([of("Windows NT 10.0", 10), of("Macintosh"), of("X11; Linux x86_64")]).to.deep.equal([
        "win-x64",
        "darwin-arm64",
        "linux-x64",
      ]);
      for (const other of [of("Linux; Android 14"), of("iPhone"), of("Macintosh", 5)])
        expect(other).to.equal(undefined);
    });

    it("lies on the web, and nowhere else", () => {
      const at = (downloads: unknown) => folderOf(downloads, "https://a.example/app/#/earn");
      expect([at("release/"), at("http://b.example/v1?x#y")]).to.deep.equal([
        "https://a.example/app/release/",
        "http://b.example/v1/",
      ]);
      for (const other of [
        "javascript:alert(1)",
        "data:text/html,a",
        "file:///",
        "https://a@b.example",
        "http://[",
        "",
        7,
        undefined,
      ]) {
        expect(at(other), String(other)).to.equal(undefined);
      }
    });

    it("is the newest that the list has, by a name that leads nowhere else", () => {
      const names = [
        "conun-0.10.0-win-x64.zip",
        "conun-0.9.0-win-x64.zip",
        "conun-1.0.0-win-x64.tar.gz",
        "conun-1/../a-linux-x64.tar.gz",
      ];
      const sums = names.map((name) => `${DIGEST}  ${name}\n`).join("");
      expect(archiveFor("win-x64", sums)).to.deep.equal({ name: names[0], digest: DIGEST });
      expect(archiveFor("linux-x64", sums)).to.equal(undefined);
    });
  });
});
